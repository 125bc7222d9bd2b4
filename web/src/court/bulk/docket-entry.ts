import { postJson, type ApiError } from '../../common/client'
import { casePagePath } from '../cases/case-actions'
import type { CaseKey } from '../defendants/defendant-actions'

/**
 * Enters a step at once, unless the case has changed since the version that the table shows.
 * Returns the new version, or what the row is to say. Only a refusal proves that nothing was entered.
 */
export const enterDocketStep = async (
  seen: CaseKey & { version?: number },
  step: object,
): Promise<{ version?: number; failure?: string }> => {
  try {
    const body = { ...step, version: seen.version }
    const answer = await postJson(`/api${casePagePath(seen)}/docket`, body)
    return { version: (answer as { version: number }).version }
  } catch (error) {
    const { status, message } = error as ApiError
    const isRefused = status >= 400 && status < 500
    return { failure: `${isRefused ? '本次未登记' : '未能确认是否已登记'}：${message}` }
  }
}
