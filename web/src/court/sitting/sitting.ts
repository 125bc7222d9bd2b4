import { onUnmounted, shallowReactive } from 'vue'
import type { LocationQuery, RouteLocationRaw } from 'vue-router'
import type { components } from '../../api/court'
import { getDataOrThrow } from '../../common/client'
import { court } from '../client'
import type { CasePath } from '../defendants/defendants'

/**
 * One case of a sitting, which is a set of cases that a judge decides in bulk. The URL lists the
 * cases, and their dockets show the progress.
 */
export type SittingCase = components['schemas']['SittingCase']
export const SITTING_MAX = 50

export const keyOf = (one: CasePath): string => `${one.organisation}/${one.reference}`
export const pathOf = ({ organisation, reference }: CasePath): CasePath => ({
  organisation,
  reference,
})
export const numberOf = (one: CasePath & { case_number?: string }): string =>
  one.case_number ?? one.reference

export const sittingAt = (cases: CasePath[]): RouteLocationRaw => ({
  path: '/cases/sitting',
  query: { cases: cases.map(keyOf).join(',') },
})
export const casesIn = (query: LocationQuery): CasePath[] =>
  [...new Set(String(query.cases ?? '').split(','))].flatMap((key) => {
    const [organisation, reference] = key.split('/')
    return organisation && reference ? [{ organisation, reference }] : []
  })

export const isUndecided = (one: SittingCase): boolean =>
  one.stage === 'scheduled' || one.stage === 'heard'
export const lacksAttendance = ({ attendance }: SittingCase): boolean =>
  !!attendance?.is_due && attendance.parties.some((row) => !row.is_entered)
export const lacksFinding = (one: SittingCase): boolean =>
  one.obstacles.some((o) => o.code === 'finding' || o.code === 'repayment')
export const lacksPaper = (one: SittingCase): boolean =>
  isUndecided(one) || one.judgment?.has_paper === false
export const lacksConfirmation = (one: SittingCase): boolean => one.judgment?.is_confirmed === false
export const lacksService = (one: SittingCase): boolean =>
  !!one.judgment?.parties.some((party) => !party.served_on)

export type RefreshCases = (cases: CasePath[]) => Promise<void>
interface SittingCases {
  /** The loaded cases, keyed by "organisation/reference". The error messages use the same keys. */
  loaded: Map<string, SittingCase>
  errors: Map<string, string>
  refresh: RefreshCases
  /** Stops loading: the cases that have not been requested yet are skipped. */
  cancel: () => void
}

/** The server recalculates each case, so only two are asked for at a time, which leaves the
 * browser's other connections and the server's other threads free. */
export const useSittingCases = (): SittingCases => {
  const AT_ONCE = 2
  const loaded = shallowReactive(new Map<string, SittingCase>())
  const errors = shallowReactive(new Map<string, string>())
  const newest = new Map<string, symbol>()
  let round = 0
  const load = async (one: CasePath) => {
    const [key, own] = [keyOf(one), Symbol()]
    newest.set(key, own)
    const params = { path: pathOf(one) }
    try {
      const answer = await getDataOrThrow(
        court.GET('/api/cases/{organisation}/{reference}/sitting', { params }),
      )
      if (newest.get(key) !== own) return
      loaded.set(key, answer)
      errors.delete(key)
    } catch (refused) {
      errors.set(key, (refused as Error).message)
    }
  }
  const refresh = async (cases: CasePath[]) => {
    const [waiting, own] = [[...cases], round]
    const work = async () => {
      while (own === round && waiting.length) await load(waiting.shift()!)
    }
    await Promise.all(Array.from({ length: AT_ONCE }, work))
  }
  const cancel = () => void round++
  onUnmounted(cancel)
  return { loaded, errors, refresh, cancel }
}
