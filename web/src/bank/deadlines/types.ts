import type { components } from '../../api/bank'
import type { PageAction, FilesByField, Values } from '../ui/types'

export type Deadline = components['schemas']['DayRow']
export type NextCaseStep = NonNullable<components['schemas']['LoanDays']['next']>
export type ManualDeadlineEventData = components['schemas']['EnteredEvent']
export type WaiverAwaitingReview = components['schemas']['Waiver']
export type ActionHandler = (
  action: PageAction,
  values: Values,
  files: FilesByField,
) => Promise<string | void>

/** A deadline more than this many days ahead needs no action yet. */
export const NEAR_DAYS = 30

export const deadlineKey = (row: Deadline): string =>
  [row.code, row.note, row.party, row.suit, row.thing].join('\n')

/** The states in which an entry no longer counts. */
export const VOID_ENTRY_LABELS: Partial<Record<ManualDeadlineEventData['state'], string>> = {
  replaced: '已更正',
  taken_back: '已撤销',
  sent_back: '复核退回',
}
