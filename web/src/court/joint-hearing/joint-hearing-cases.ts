import { onUnmounted, shallowReactive } from 'vue'
import type { LocationQuery, RouteLocationRaw } from 'vue-router'
import type { components } from '../../api/court'
import { getDataOrThrow } from '../../common/client'
import { court } from '../client'
import type { CaseKey } from '../defendants/defendant-actions'

/**
 * One case in a joint hearing, which is a set of cases that a judge decides in bulk. A group is
 * defined only by the list of cases in the page's URL, and its progress is read from their dockets.
 */
export type JointHearingCase = components['schemas']['SittingCase']
export const JOINT_HEARING_CASES_MAX = 50

export const caseKeyString = (courtCase: CaseKey): string =>
  `${courtCase.organisation}/${courtCase.reference}`
export const pickCaseKeyFields = ({ organisation, reference }: CaseKey): CaseKey => ({
  organisation,
  reference,
})
export const caseNumberOrReference = (courtCase: CaseKey & { case_number?: string }): string =>
  courtCase.case_number ?? courtCase.reference

export const bulkJudgmentRoute = (cases: CaseKey[]): RouteLocationRaw => ({
  path: '/cases/sitting',
  query: { cases: cases.map(caseKeyString).join(',') },
})
export const parseCaseKeysFromQuery = (query: LocationQuery): CaseKey[] =>
  [...new Set(String(query.cases ?? '').split(','))].flatMap((key) => {
    const [organisation, reference] = key.split('/')
    return organisation && reference ? [{ organisation, reference }] : []
  })

export const isAwaitingJudgment = (courtCase: JointHearingCase): boolean =>
  courtCase.stage === 'scheduled' || courtCase.stage === 'heard'
export const hasUnrecordedAttendance = ({ attendance }: JointHearingCase): boolean =>
  !!attendance?.is_due && attendance.parties.some((row) => !row.is_entered)
export const needsJudicialFinding = (courtCase: JointHearingCase): boolean =>
  courtCase.obstacles.some((o) => o.code === 'finding' || o.code === 'repayment')
export const needsJudgmentUpload = (courtCase: JointHearingCase): boolean =>
  isAwaitingJudgment(courtCase) || courtCase.judgment?.has_paper === false
export const hasUnconfirmedOperativePart = (courtCase: JointHearingCase): boolean =>
  courtCase.judgment?.is_confirmed === false
export const hasUnservedJudgment = (courtCase: JointHearingCase): boolean =>
  !!courtCase.judgment?.parties.some((party) => !party.served_on)
export const hasUnconfirmedEffect = (courtCase: JointHearingCase): boolean =>
  !!courtCase.judgment?.is_effect_due

export type ReloadCasesCallback = (cases: CaseKey[]) => Promise<void>
interface JointHearingCaseLoader {
  /** The loaded cases, keyed by "organisation/reference". The error messages use the same keys. */
  loaded: Map<string, JointHearingCase>
  errors: Map<string, string>
  refresh: ReloadCasesCallback
  /** Stops loading: the cases that have not been requested yet are skipped. */
  cancel: () => void
}

/**
 * Loads the cases that a judge decides in bulk, two at a time. The server recalculates the claim
 * for each case, so more parallel requests would tie up its threads and the browser's connections.
 */
export const useJointHearingCaseLoader = (): JointHearingCaseLoader => {
  const AT_ONCE = 2
  const loaded = shallowReactive(new Map<string, JointHearingCase>())
  const errors = shallowReactive(new Map<string, string>())
  const newest = new Map<string, symbol>()
  let generation = 0
  const load = async (courtCase: CaseKey) => {
    const [key, own] = [caseKeyString(courtCase), Symbol()]
    newest.set(key, own)
    const params = { path: pickCaseKeyFields(courtCase) }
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
