import { shallowRef } from 'vue'
import type { components } from '../../api/court'

export type FilingSummary = components['schemas']['FiledSuit']

/**
 * The list of filings that the user saw last. On the review page, the keys J and K open the next
 * and the previous filing in this list.
 */
export const reviewQueue = shallowRef<FilingSummary[]>([])
/** The page to which the user returns after reviewing the last filing in the queue. */
export const reviewReturnPath = shallowRef('/')

export const filingPagePath = (filing: { organisation: string; reference: string }): string =>
  `/filings/${encodeURIComponent(filing.organisation)}/${encodeURIComponent(filing.reference)}`

/**
 * Shortens a list of party names to the first name and the total, as in “张三 等 3 人” (Zhang San
 * and others, 3 in all).
 */
export const abbreviatePartyNames = (names: string[]): string =>
  names.length > 1 ? `${names[0]} 等 ${names.length} 人` : (names[0] ?? '未列明被告')

const problemSeverityRank = (filing: FilingSummary) =>
  filing.hints[0]?.tone === 'bad' ? 0 : filing.hints.length > 0 ? 1 : 2
/** Sorts by deadline, then puts filings with problems first, then sorts by time of receipt. */
export const sortFilingsByUrgency = (filings: FilingSummary[]): FilingSummary[] =>
  [...filings].sort(
    (a, b) =>
      filingDueDate(a).localeCompare(filingDueDate(b)) ||
      problemSeverityRank(a) - problemSeverityRank(b) ||
      a.received_at.localeCompare(b.received_at),
  )
/** The deadline for the review or for the filer's supplement, or '' if there is neither. */
export const filingDueDate = (filing: FilingSummary): string =>
  filing.due ?? filing.supplement_due ?? ''

const STATES: Partial<Record<FilingSummary['view'], string>> = {
  supplement: '待补正',
  approved: '已同意立案，待分配案号',
  notice: '待发受理通知书',
  ruling: '申请待裁定',
}
/**
 * Returns a filing's status text. An inbox tab that holds only one status has a fixed text. For
 * other tabs the text comes from the server.
 */
export const filingStateLabel = (filing: FilingSummary) => STATES[filing.view] ?? filing.state_label
