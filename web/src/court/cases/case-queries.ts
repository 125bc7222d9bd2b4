import { watch } from 'vue'
import type { components } from '../../api/court'
import { sendAttemptCount } from '../../common/pending-actions'
import { getDataOrThrow } from '../../common/client'
import { useLoad, type LoadingState } from '../../common/use-load'
import { court } from '../client'
import type { CaseKey } from '../defendants/defendant-actions'

/**
 * The court UI's queries for a case's rulings, its hearing attendance and its manual tasks in the
 * case management system.
 */
type ApiSchemas = components['schemas']
export type CaseRulingsData = ApiSchemas['CaseRulings']
export type CourtRuling = ApiSchemas['CaseRuling']
export type HearingAttendance = ApiSchemas['CaseAttendance']
export type PartyAttendance = ApiSchemas['AttendanceRow']

export const ROLES = { plaintiff: '原告', defendant: '被告', third_party: '第三人' }

/**
 * Whether an obstacle to judgment belongs in the list of obstacles on the case's page. A party who
 * is not yet served, or whose attendance is not yet recorded, is left out, because other tables on
 * that page already show this.
 */
export const isObstacleListedSeparately = ({ code, party }: ApiSchemas['TrialObstacle']): boolean =>
  !party || (code !== 'unserved' && code !== 'unheard')

const useCaseQuery = <T>(fetchData: () => Promise<T>): LoadingState<T> => {
  const loaded = useLoad(fetchData, 30)
  watch(sendAttemptCount, loaded.reload)
  return loaded
}
const caseRequestOptions = ({ organisation, reference }: CaseKey) => ({
  params: { path: { organisation, reference } },
})
export const useCaseRulings = (courtCase: CaseKey): LoadingState<CaseRulingsData> =>
  useCaseQuery(() =>
    getDataOrThrow(
      court.GET('/api/cases/{organisation}/{reference}/rulings', caseRequestOptions(courtCase)),
    ),
  )
export const useHearingAttendance = (courtCase: CaseKey): LoadingState<HearingAttendance> =>
  useCaseQuery(() =>
    getDataOrThrow(
      court.GET('/api/cases/{organisation}/{reference}/attendance', caseRequestOptions(courtCase)),
    ),
  )
export const useManualCaseSystemTasks = (
  courtCase: CaseKey,
): LoadingState<ApiSchemas['CaseSystemTasks']> =>
  useCaseQuery(() =>
    getDataOrThrow(
      court.GET('/api/cases/{organisation}/{reference}/case-system', caseRequestOptions(courtCase)),
    ),
  )
