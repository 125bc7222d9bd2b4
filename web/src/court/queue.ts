import { shallowRef } from 'vue'
import type { components } from '../api/court'

export type Filing = components['schemas']['FiledSuit']

/** The list that was looked at last, in its order: J and K go on in it from one filing to the next. */
export const queue = shallowRef<Filing[]>([])
/** The page to which a review returns when its queue is done. */
export const queueHome = shallowRef('/')

export const placeOf = (filing: { organisation: string; reference: string }): string =>
  `/filings/${encodeURIComponent(filing.organisation)}/${encodeURIComponent(filing.reference)}`

/** “云汀绿源建材有限公司 等 3 人” */
export const nameOf = (names: string[]): string =>
  names.length > 1 ? `${names[0]} 等 ${names.length} 人` : (names[0] ?? '未列明被告')

const hasBad = (f: Filing) => (f.hints[0]?.tone === 'bad' ? 0 : f.hints.length > 0 ? 1 : 2)
/** By the last day; within a day what asks for a look stands first. */
export const inOrder = (filings: Filing[]): Filing[] =>
  [...filings].sort(
    (a, b) =>
      dueOf(a).localeCompare(dueOf(b)) ||
      hasBad(a) - hasBad(b) ||
      a.received_at.localeCompare(b.received_at),
  )
/** A review, or the party's time for a supplement; of what has neither the newest receipts come first. */
export const dueOf = (f: Filing): string => f.due ?? f.supplement_due ?? ''

const STATES: Partial<Record<Filing['view'], string>> = {
  supplement: '待补正',
  approved: '已同意立案，待分配案号',
  notice: '待发受理通知书',
  ruling: '申请待裁定',
}
/** The other views hold several states of the court's. */
export const stateOf = (f: Filing) => STATES[f.view] ?? f.state_label
