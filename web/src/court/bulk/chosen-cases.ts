import { onUnmounted, shallowReactive } from 'vue'
import type { CaseKey } from '../defendants/defendant-actions'

export type ListedCase = CaseKey & { case_number?: string; defendants: string[] }

export const caseKeyString = (courtCase: CaseKey): string =>
  `${courtCase.organisation}/${courtCase.reference}`
export const pickCaseKeyFields = ({ organisation, reference }: CaseKey): CaseKey => ({
  organisation,
  reference,
})
export const caseNumberOrReference = (courtCase: CaseKey & { case_number?: string }): string =>
  courtCase.case_number ?? courtCase.reference

/** Reads the keys of cases, which commas separate, from a part of a URL. */
export const parseCaseKeys = (text: string): CaseKey[] =>
  [...new Set(text.split(','))].flatMap((key) => {
    const [organisation, reference] = key.split('/')
    return organisation && reference ? [{ organisation, reference }] : []
  })

export type ReloadCasesCallback = (cases: CaseKey[]) => Promise<void>
export interface CaseLoader<Case> {
  /** The loaded cases, keyed by "organisation/reference". The error messages use the same keys. */
  loaded: Map<string, Case>
  errors: Map<string, string>
  refresh: ReloadCasesCallback
  /** Stops loading: the cases that have not been requested yet are skipped. */
  cancel: () => void
}

/**
 * Loads the cases that staff handle in bulk, two at a time. The server may recalculate the claim
 * for each case, so more parallel requests would tie up its threads and the browser's connections.
 */
export const useCaseLoader = <Case>(
  fetchCase: (path: CaseKey) => Promise<Case>,
): CaseLoader<Case> => {
  const AT_ONCE = 2
  const loaded = shallowReactive(new Map<string, Case>())
  const errors = shallowReactive(new Map<string, string>())
  const newest = new Map<string, symbol>()
  let generation = 0
  const load = async (courtCase: CaseKey) => {
    const [key, own] = [caseKeyString(courtCase), Symbol()]
    newest.set(key, own)
    try {
      const answer = await fetchCase(pickCaseKeyFields(courtCase))
      if (newest.get(key) !== own) return
      loaded.set(key, answer)
      errors.delete(key)
    } catch (refused) {
      errors.set(key, (refused as Error).message)
    }
  }
  const refresh = async (cases: CaseKey[]) => {
    const [waiting, own] = [[...cases], generation]
    const work = async () => {
      while (own === generation && waiting.length) await load(waiting.shift()!)
    }
    await Promise.all(Array.from({ length: AT_ONCE }, work))
  }
  const cancel = () => void generation++
  onUnmounted(cancel)
  return { loaded, errors, refresh, cancel }
}
