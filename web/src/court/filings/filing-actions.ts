import type { components } from '../../api/court'
import {
  undoneOrRefusedPages,
  queueAction,
  hasPendingAction as isPageHeld,
  refused,
  sendAttemptCount,
  type UndoableRequest,
} from '../../common/pending-actions'
import { getDataOrThrow } from '../../common/client'
import { court } from '../client'
import { filingPagePath } from './review-queue'

/**
 * The actions on a filing. Most have a ten-second undo period (common/pending-actions.ts). Those
 * with a document are sent at once, because a browser cannot finish an upload after its page is
 * closed.
 */
type ApiSchemas = components['schemas']
interface FilingKey {
  organisation: string
  reference: string
}
/** A filing at the version that the user saw, with the defendants' display name. */
export interface FilingKeyAndVersion extends FilingKey {
  version: number
  name: string
}
export type FilingActionRequest = Omit<ApiSchemas['FilingAct'], 'version'>
export type RegistrationCorrection = Omit<ApiSchemas['Correction'], 'version'>
export type RulingOrNoticeAction =
  'refuse' | 'withdraw' | 'deem-withdrawn' | 'grant' | 'dismiss' | 'notice'

export const hasPendingFilingAction = (filing: FilingKey): boolean =>
  isPageHeld(filingPagePath(filing))
const decided = new Set<string>()
/**
 * Whether the user has decided this filing in this browser tab. The server's list of filings may
 * not show the decision yet.
 */
export const isFilingDecided = (filing: FilingKey): boolean =>
  decided.has(filingPagePath(filing)) && !undoneOrRefusedPages.has(filingPagePath(filing))

const buildUndoableFilingRequest = (
  filing: FilingKeyAndVersion,
  actionLabel: string,
  endpoint: string,
  body: object,
): UndoableRequest => {
  const { name, version } = filing
  const page = filingPagePath(filing)
  const before = { url: `/api${page}`, says: { version } }
  return {
    says: actionLabel,
    name,
    page,
    url: `/api${page}/${endpoint}`,
    body: { ...body, version },
    before,
  }
}
export const queueFilingAction = (
  filing: FilingKeyAndVersion,
  actionLabel: string,
  request: FilingActionRequest,
): void => {
  decided.add(filingPagePath(filing))
  queueAction(buildUndoableFilingRequest(filing, actionLabel, 'acts', request))
}
export const queueRegistrationCorrection = (
  filing: FilingKeyAndVersion,
  actionLabel: string,
  correction: RegistrationCorrection,
): void =>
  queueAction({
    ...buildUndoableFilingRequest(filing, actionLabel, 'corrections', correction),
    isPersonal: true,
  })

const postRulingOrNotice = (
  filing: FilingKeyAndVersion,
  { act, paperReason }: { act: RulingOrNoticeAction; paperReason?: string },
  text: string,
  pdf: File,
) => {
  const { organisation, reference, version } = filing
  const query = { organisation, reference, version, text, paper_reason: paperReason || undefined }
  const body = {
    headers: { 'Content-Type': 'application/pdf' },
    body: '',
    bodySerializer: () => pdf,
  }
  return act === 'notice'
    ? court.POST('/api/notices', { params: { query }, ...body })
    : court.POST('/api/rulings', { params: { query: { ...query, act } }, ...body })
}

/**
 * Sends a ruling or notice with its PDF. Returns false if the server refuses; the list of pending
 * actions then shows the reason.
 */
export const sendRulingOrNotice = async (
  filing: FilingKeyAndVersion,
  action: { act: RulingOrNoticeAction; name: string; paperReason?: string },
  text: string,
  pdf: File,
): Promise<boolean> => {
  try {
    await getDataOrThrow(postRulingOrNotice(filing, action, text, pdf))
    return true
  } catch (refusal) {
    const why = (refusal as Error).message
    refused.push({
      request: { says: action.name, name: filing.name, page: filingPagePath(filing) },
      why,
    })
    return false
  } finally {
    sendAttemptCount.value++
  }
}
