import { watch } from 'vue'
import type { components } from '../../api/court'
import { sendAttemptCount } from '../../common/pending-actions'
import { getDataOrThrow } from '../../common/client'
import { useLoad, type LoadingState } from '../../common/use-load'
import { court } from '../client'
import type { CasePath } from '../defendants/defendants'

/**
 * The court UI's queries for a case's rulings, its hearing attendance and its manual tasks in the
 * case management system.
 */
type Schemas = components['schemas']
export type Rulings = Schemas['CaseRulings']
export type Ruling = Schemas['CaseRuling']
export type Attendance = Schemas['CaseAttendance']
export type AttendanceRow = Schemas['AttendanceRow']

export const ROLES = { plaintiff: '原告', defendant: '被告', third_party: '第三人' }
export const WAYS = { direct: '直接', post: '邮寄', electronic: '电子', publication: '公告' }

/**
 * Whether an obstacle to judgment must be listed separately. A party's missing service or
 * attendance need not, because the case's page has a table for each.
 */
export const hasNoPanel = ({ code, party }: Schemas['TrialObstacle']): boolean =>
  !party || (code !== 'unserved' && code !== 'unheard')

const useCasePart = <T>(ask: () => Promise<T>): LoadingState<T> => {
  const loaded = useLoad(ask, 30)
  watch(sendAttemptCount, loaded.reload)
  return loaded
}
const paramsOf = ({ organisation, reference }: CasePath) => ({
  params: { path: { organisation, reference } },
})
export const useRulings = (one: CasePath): LoadingState<Rulings> =>
  useCasePart(() =>
    getDataOrThrow(court.GET('/api/cases/{organisation}/{reference}/rulings', paramsOf(one))),
  )
export const useAttendance = (one: CasePath): LoadingState<Attendance> =>
  useCasePart(() =>
    getDataOrThrow(court.GET('/api/cases/{organisation}/{reference}/attendance', paramsOf(one))),
  )
export const useCaseSystemTasks = (one: CasePath): LoadingState<Schemas['CaseSystemTasks']> =>
  useCasePart(() =>
    getDataOrThrow(court.GET('/api/cases/{organisation}/{reference}/case-system', paramsOf(one))),
  )
