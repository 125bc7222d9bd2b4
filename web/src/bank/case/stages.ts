import type { PageAction } from '../ui/types'
import type { CaseAction, CaseStage, Timeline } from './types'

export const routed = (route: CaseAction['route'], acts: PageAction[] = []): CaseAction[] =>
  acts.map((action) => ({ ...action, route }))

/** An action without texts and fields runs at once, and this one then opens its larger form. */
const asJudgedAction = (action: PageAction): CaseAction =>
  action.key === 'judgment' || action.key === 'settlement'
    ? { ...action, route: 'judged', says: undefined, besidePaper: action }
    : { ...action, route: action.key === 'waive' ? 'days' : 'judged' }

/** All stages of the case. */
export const listStages = ({ course = [], judged = [] }: Timeline): CaseStage[] => [
  ...judged.map((stage) => ({
    ...stage,
    acts: stage.acts.map(asJudgedAction),
    items: stage.items.map((item) => ({ ...item, acts: item.acts.map(asJudgedAction) })),
  })),
  ...course.map((stage) => ({
    ...stage,
    until: stage.is_last_day ? stage.on : undefined,
    says: stage.says ? [stage.says] : [],
    acts: routed('hearing', stage.acts),
    items: [],
  })),
]

/** These stages stand in the side column, and have no row of their own. */
export const isBesideTimeline = ({ key }: CaseStage): boolean =>
  ['loans', 'balance', 'money'].includes(key)

type Place = 'receipt' | 'debt' | 'loans' | 'progress' | 'row' | 'more'
const PLACES: Record<string, Place> = {
  transfer: 'receipt',
  balance: 'debt',
  approve_balance: 'debt',
  deducted: 'debt',
  judgment: 'progress',
  settlement: 'progress',
  upheld: 'progress',
  correction: 'progress',
  agreement: 'progress',
  lead: 'progress',
}
/** Says where a stage's action stands. One that nobody has thought of gets a place too. */
export const placeOf = (stage: CaseStage, action: CaseAction): Place => {
  if (stage.key === 'loans') return 'loans'
  if (action.key === 'dates' && action.main) return 'progress'
  const isCorrection = !!action.with?.replaces
  return (!isCorrection && PLACES[action.key]) || (isBesideTimeline(stage) ? 'more' : 'row')
}
export const actionsAt = (place: Place, stages: CaseStage[]): CaseAction[] =>
  stages.flatMap((stage) => stage.acts.filter((action) => placeOf(stage, action) === place))
