import type { RouteLocationRaw } from 'vue-router'
import type { components } from '../../api/court'
import { getDataOrThrow } from '../../common/client'
import { caseKeyString, useCaseLoader, type CaseLoader } from '../bulk/chosen-cases'
import { court } from '../client'
import type { CaseKey } from '../defendants/defendant-actions'

/**
 * One case in a joint hearing, which is a set of cases that a judge decides in bulk. A group is
 * defined only by the list of cases in the page's URL, and its progress is read from their dockets.
 */
export type JointHearingCase = components['schemas']['SittingCase']
export const JOINT_HEARING_CASES_MAX = 50

export const bulkJudgmentRoute = (cases: CaseKey[]): RouteLocationRaw => ({
  path: '/cases/sitting',
  query: { cases: cases.map(caseKeyString).join(',') },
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
  courtCase.stage === 'effect_due'

/** The obstacles that a list shows. A caveat holds for most cases, and stands on the case's page. */
export const listedObstacles = ({ obstacles }: JointHearingCase): JointHearingCase['obstacles'] =>
  obstacles.filter((o) => !o.is_caveat)

export const useJointHearingCaseLoader = (): CaseLoader<JointHearingCase> =>
  useCaseLoader((path) =>
    getDataOrThrow(
      court.GET('/api/cases/{organisation}/{reference}/sitting', { params: { path } }),
    ),
  )
