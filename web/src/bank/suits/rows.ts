import type { components } from '../../api/bank'
import { suitOrigin } from '../suit/types'
import { describeStoppedSum } from '../loan/amount-owed'
import type { Tone } from '../../common/StatusBadge.vue'
import { daysBetween, formatYuan } from '../../common/format'
import {
  hasCaseEnded,
  hasNoCaseNumberYet,
  isFilingFinished,
  isSuitWonButUnpaid,
  suitStateBadge,
} from '../../common/case-states'
import { normaliseVariantCharacters } from './character-variants'

type ApiSchemas = components['schemas']
export type ListedLoan = ApiSchemas['ListedLoan']
export type ListedSuit = ApiSchemas['ListedSuit']

/** A row of the list: a loan without a suit, or a suit. */
export interface SuitListRow {
  key: string
  loan?: ListedLoan
  suit?: ListedSuit
  borrower: string
  contractNo: string
  /** The amount owed today, or else the amount from the screening or the complaint. */
  total?: string
  /** A label shown before the amount, or instead of it. */
  totalLabel?: string
  branch: string
  since?: string
  expiry?: ApiSchemas['Expiry']
  view: SuitListTab
  state: { word: string; tone: Tone }
  reason: string
}

/**
 * The tabs of the suit list. Each row is on exactly one: a loan on the tab for its screening
 * result, and a suit on the tab for its stage.
 */
export type SuitListTab = ListedLoan['result'] | 'filing' | 'trial' | 'unpaid' | 'ended'
export const VIEWS: { key: SuitListTab | 'all'; name: string; of?: 'loans' | 'suits' }[] = [
  { key: 'all', name: '全部' },
  { key: 'ready', name: '可起诉', of: 'loans' },
  { key: 'attention', name: '待处理', of: 'loans' },
  { key: 'stop', name: '暂不能起诉', of: 'loans' },
  { key: 'filing', name: '立案前', of: 'suits' },
  { key: 'trial', name: '审理中', of: 'suits' },
  { key: 'unpaid', name: '胜诉未结清', of: 'suits' },
  { key: 'ended', name: '已结束', of: 'suits' },
]
const RESULTS: Record<ListedLoan['result'], SuitListRow['state']> = {
  ready: { word: '可起诉', tone: 'ok' },
  attention: { word: '待处理', tone: 'warn' },
  stop: { word: '暂不能起诉', tone: 'bad' },
}
/** The badge colours of a suit that has not been filed yet. */
const TONES: Record<string, Tone> = { drafted: 'warn', returned: 'bad', dropped: 'wait' }

const amountCellForDebt = (
  owed: ApiSchemas['Owed'],
): Pick<SuitListRow, 'total' | 'totalLabel'> => ({
  total: owed.total,
  totalLabel: owed.stopped
    ? '待核定'
    : owed.is_sold
      ? '已转让'
      : owed.is_written_off
        ? '已核销'
        : owed.remainder && '另有未判本金',
})
const amountCellForSuit = (suit: ListedSuit): Pick<SuitListRow, 'total' | 'totalLabel'> =>
  suit.owed?.total || suit.owed?.is_sold || suit.owed?.stopped
    ? amountCellForDebt(suit.owed)
    : { total: suit.total, totalLabel: suit.total && (suit.filed ? '起诉时' : '起草时') }

export const loanToListRow = (loan: ListedLoan): SuitListRow => ({
  key: loan.id,
  loan,
  borrower: loan.borrower,
  contractNo: loan.contract_no,
  ...(loan.owed ? amountCellForDebt(loan.owed) : { total: loan.total }),
  branch: loan.sub_branch,
  since: loan.overdue_since,
  expiry: loan.expiry,
  view: loan.result,
  state: RESULTS[loan.result],
  reason: loan.reason ?? (loan.rules_unchecked ? `${loan.rules_unchecked} 项未检查` : ''),
})

/**
 * Returns a note that the suit's records have changed, or undefined if they have not or the suit
 * has ended.
 */
const recordsChangedNote = (suit: ListedSuit): string | undefined => {
  if (!suit.is_changed || suit.state === 'dropped' || isFilingFinished(suit.filed?.stage))
    return undefined
  return `${suit.filed?.case_number ?? suit.reference}，${suit.filed ? '记录有变更' : '不能复核和提交'}`
}

/**
 * Returns the tab on which a suit is listed. A suit whose whole claim was sold counts as ended,
 * because the bank can no longer collect it.
 */
const tabForSuit = ({ state, progress, owed }: ListedSuit): SuitListTab => {
  if (state === 'dropped' || hasCaseEnded(progress)) return 'ended'
  if (isSuitWonButUnpaid(progress)) return owed?.is_sold && !owed.total ? 'ended' : 'unpaid'
  return hasNoCaseNumberYet(progress) ? 'filing' : 'trial'
}

export const suitToListRow = (suit: ListedSuit): SuitListRow => {
  return {
    key: suit.reference,
    suit,
    borrower: suit.borrower ?? '',
    contractNo: suit.contract_no ?? '',
    ...amountCellForSuit(suit),
    branch: suit.sub_branch,
    since: suit.overdue_since,
    expiry: suit.state === 'dropped' ? undefined : suit.expiry,
    view: tabForSuit(suit),
    state: suitStateBadge(suit) ?? { word: suit.label, tone: TONES[suit.state] ?? 'wait' },
    reason:
      recordsChangedNote(suit) ??
      (suit.owed?.stopped && describeStoppedSum(suit.owed)) ??
      suit.filed?.case_number ??
      suit.case_number ??
      `${suit.reference}，${suit.taken_over ? '依法院清单接管' : (suitOrigin(suit.reference) ?? suit.drafted_by + '起草')}`,
  }
}

/** Formats the sum of the known amounts in yuan, and says how many amounts are unknown. */
export const describeAmountTotal = (amounts: (string | null | undefined)[]): string => {
  const known = amounts.filter((amount): amount is string => !!amount)
  if (!known.length) return '金额不明'
  const unknown = amounts.length - known.length
  return `${formatYuan(sumAmounts(known))} 元${unknown ? `（另有 ${unknown} 件金额不明）` : ''}`
}

/** The value of the stage filter that selects every suit and no loan. */
export const ANY_STAGE = 'any'
/** The value that selects the suits whose sum is stopped, whatever their stage. */
export const STOPPED_STAGE = 'stopped'
const isInStage = ({ suit }: SuitListRow, stage: string): boolean =>
  stage === ANY_STAGE
    ? !!suit
    : stage === STOPPED_STAGE
      ? !!suit?.owed?.stopped
      : suit?.progress?.code === stage

export interface SuitListFilter {
  view: SuitListTab | 'all'
  /**
   * The code of the case stage to show, ANY_STAGE for all suits but no loans, or '' for no filter.
   */
  stage: string
  text: string
  branch: string
  /**
   * Shows only rows whose limitation or guarantee period ends within this many days. 0 means all.
   */
  within: number
  /** The account ID of the officer whose suits to show, or 0 for no filter. */
  officer: number
}

/**
 * Normalises text for searching, because people type the brackets in case numbers and the dots in
 * names in different ways.
 */
const normaliseSearchText = (text = '') =>
  normaliseVariantCharacters(text.normalize('NFKC'))
    .replace(/[\s.·•‧∙⋅●・。]/g, '')
    .toLowerCase()
const rowContainsText = (row: SuitListRow, text: string) =>
  [row.borrower, row.contractNo, row.suit?.reference, row.suit?.filed?.case_number].some((field) =>
    normaliseSearchText(field).includes(text),
  )

export const matchesSuitListFilter = (
  row: SuitListRow,
  filter: SuitListFilter,
  today: string,
): boolean =>
  (filter.view === 'all' || row.view === filter.view) &&
  (!filter.stage || isInStage(row, filter.stage)) &&
  (!filter.branch || row.branch === filter.branch) &&
  (!filter.officer || row.suit?.officer_id === filter.officer) &&
  (!filter.within || (!!row.expiry && daysBetween(today, row.expiry.on) <= filter.within)) &&
  (!filter.text || rowContainsText(row, normaliseSearchText(filter.text)))

/** Adds decimal strings exactly, without floating-point numbers. */
export const sumAmounts = (amounts: string[]): string => {
  const fen = amounts.reduce((sum, amount) => sum + BigInt(amount.replace('.', '')), 0n)
  const text = fen.toString().padStart(3, '0')
  return `${text.slice(0, -2)}.${text.slice(-2)}`
}
