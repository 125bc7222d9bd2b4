import type { MenuItem } from '../ui/MenuButton.vue'
import { actionsAt, routed } from './stages'
import type { CaseAction, CaseStage, LoanDays, Timeline } from './types'

export type MenuAction = CaseAction & MenuItem
const asGroup = (acts: CaseAction[]): MenuAction[] =>
  acts.map((action, i) => ({ ...action, beginsGroup: i === 0 }))

/** 登记进展: what can happen now, the likeliest first, and apart from it all other events. */
export const progressMenu = (
  days: LoanDays | undefined,
  stages: CaseStage[],
  { likely = [], decision_acts: decisions }: Partial<Timeline> = {},
): { now: MenuAction[]; others: MenuAction[] } => {
  const events = routed('days', days?.acts).map(
    (event) => routed('judged', decisions).find(({ key }) => key === event.key) ?? event,
  )
  const possible = events.filter(({ key }) => days!.possible?.includes(key))
  const entries = actionsAt('progress', stages)
  const urging = stages.filter(({ tone }) => tone === 'warn')
  const first = [
    ...actionsAt('progress', urging).filter(({ main }) => main),
    ...likely.flatMap((key) => possible.filter((event) => event.key === key)),
  ]
  const rest = [...entries, ...possible].filter((action) => !first.includes(action))
  return {
    now: [...first, ...asGroup(rest)],
    others: asGroup(events.filter((event) => !possible.includes(event))),
  }
}

/** What the server offers for 更多: the totals, the write-off, and all that has no other place. */
export const furtherActions = (stages: CaseStage[], totals: Timeline['totals']): CaseAction[] => {
  const { act, write_off_act: writeOff, written_off_on: on } = totals ?? {}
  return [
    ...actionsAt('more', stages),
    ...routed('memos', act && [{ ...act, name: '登记起诉金额和此前收回' }]),
    ...routed('loan', writeOff && [on ? { ...writeOff, name: '更正核销日' } : writeOff]),
  ]
}
