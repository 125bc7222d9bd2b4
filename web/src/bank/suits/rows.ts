import type { components } from '../../api/bank'
import { suitOrigin } from '../suit/types'
import { describeStoppedSum } from '../loan/amount-owed'
import { onlyInforms } from '../todos/todo-line'
import type { Tone } from '../../common/StatusBadge.vue'
import { formatYuan } from '../../common/format'
import { hasPermission } from '../../common/session'
import {
  CASE_STATES,
  caseStageLabel,
  hasCaseEnded,
  hasNoCaseNumberYet,
  isFilingFinished,
  isSuitWonButUnpaid,
  suitStateBadge,
} from '../../common/case-states'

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
  court?: string
  /** The case number. */
  number?: string
  /** The first limitation or guarantee period to end. */
  expiry?: Deadline
  /** The tab of the row's stage. A repaid loan that is listed only for its settlement has none. */
  view?: 'loans' | 'filing' | 'trial' | 'judged' | 'enforcing' | 'ended'
  /** The row's value in the filter of stages, and that value's name. */
  stage: string
  stageName: string
  state: { word: string; tone: Tone }
  reason?: string
  /** The case's weightiest to-do item. */
  step?: ApiSchemas['CaseStep']
  /** The step's last day, or else the case's nearest deadline. */
  due?: Deadline
  filing?: ApiSchemas['FiledCase']
  hearing?: ApiSchemas['Hearing']
  settlement?: ApiSchemas['ProcessItem']
  enforcement?: ApiSchemas['Enforcement']
  /** Another suit carries the same debt, so a total leaves this one out. */
  isDebtRepeated?: boolean
  /** The case belongs to the row of 待办事项 from which the list was opened. */
  isOfTodoRow?: boolean
  /** Made by the first search. */
  searchText?: string
}
type Deadline = { on: string; name: string; onlyInforms?: boolean }

export const UNKNOWN = '不详'
export const ESTIMATED = '估算'
export const RATE_UNKNOWN = '利率不详'

/** The second remedy of the stop `not_due`. It is also the reason given for many loans at once. */
export const DECLARE_DUE = '以起诉状宣布提前到期'

/** As the reason for a stop that offers it, this lets the claim start from the bank's balance. */
export const SUE_ON_BOOKS = '按账面余额起诉'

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
        : owed.remainder
          ? '另有未判本金'
          : owed.lacks_rate
            ? RATE_UNKNOWN
            : owed.is_estimate
              ? ESTIMATED
              : undefined,
})
const amountCellForSuit = (suit: ListedSuit): Pick<SuitListRow, 'total' | 'totalLabel'> =>
  suit.owed?.total || suit.owed?.is_sold || suit.owed?.stopped
    ? amountCellForDebt(suit.owed)
    : { total: suit.total, totalLabel: suit.total && (suit.filed ? '起诉时' : '起草时') }

const amountCellForLoan = (loan: ListedLoan): Pick<SuitListRow, 'total' | 'totalLabel'> => {
  const cell = loan.owed ? amountCellForDebt(loan.owed) : undefined
  const labelOfBooks = loan.books_on && (loan.is_estimate ? '按账面估算' : '按账面起算')
  return { total: cell ? cell.total : loan.total, totalLabel: cell?.totalLabel ?? labelOfBooks }
}

const deadline = (name: string, on?: string | null) => (on ? { on, name } : undefined)
const expiryOf = ({ expiry }: ListedLoan | ListedSuit) =>
  deadline(expiry?.guarantor ? '保证期间' : '诉讼时效', expiry?.on)

const reasonOf = (loan: ListedLoan): string => {
  if (loan.is_lacking && loan.result !== 'stop') return '贷款或借据没有新的余额，请核实是否已结清'
  return loan.reason ?? (loan.rules_unchecked ? `${loan.rules_unchecked} 项未检查` : '')
}

const loanToListRow = (loan: ListedLoan): SuitListRow => ({
  key: loan.id,
  loan,
  borrower: loan.borrower,
  contractNo: loan.contract_no,
  ...amountCellForLoan(loan),
  branch: loan.sub_branch,
  since: loan.overdue_since,
  court: loan.court,
  expiry: expiryOf(loan),
  view: 'loans',
  stage: `loan_${loan.result}`,
  stageName: RESULTS[loan.result].word,
  state: RESULTS[loan.result],
  reason: reasonOf(loan),
})

/**
 * Returns a note that the suit's records have changed, or undefined if they have not or the suit
 * has ended.
 */
const recordsChangedNote = (suit: ListedSuit): string | undefined => {
  if (!suit.is_changed || suit.state === 'dropped' || isFilingFinished(suit.filed?.stage))
    return undefined
  return suit.filed ? '记录有变更' : '不能复核和提交'
}

/**
 * Returns the tab on which a suit is listed. A suit whose whole claim was sold counts as ended,
 * because the bank can no longer collect it.
 */
const tabForSuit = ({ state, progress, owed, filed }: ListedSuit): SuitListRow['view'] => {
  if (state === 'dropped' || hasCaseEnded(progress)) return 'ended'
  if (isSuitWonButUnpaid(progress)) {
    if (owed?.is_sold && !owed.total) return 'ended'
    return /^(enforcing|suspended)$/.test(progress!.code) ? 'enforcing' : 'judged'
  }
  // A court may set the hearing while the fee is still unpaid.
  const waitsForBank = progress?.code === 'fee' || /^(fee|supplement)$/.test(filed?.stage ?? '')
  return hasNoCaseNumberYet(progress) || waitsForBank ? 'filing' : 'trial'
}
export const awaitsEnforcement = ({ suit }: SuitListRow): boolean =>
  suit?.progress?.code === 'enforceable'
/** The suit was sent or handed in. */
export const isAtCourt = ({ suit }: SuitListRow): boolean =>
  !!(suit?.filed || suit?.is_at_counter || suit?.last_progress)
/** Until the court gives a number, it may ask for the papers again. */
export const mayDownloadPackage = ({ suit, number, view }: SuitListRow): boolean =>
  suit?.state === 'approved' && view === 'filing' && !number && hasNoCaseNumberYet(suit.progress)
/** Papers also go to the counter if their sending has failed, or if that counter wants more. */
export const mayHandIn = (row: SuitListRow): boolean =>
  mayDownloadPackage(row) &&
  (!isAtCourt(row) || row.stage === (row.suit?.is_at_counter ? 'supplement' : 'unsent'))
export const isWonButUnpaid = ({ view }: SuitListRow): boolean =>
  view === 'judged' || view === 'enforcing'

/** The cash that a suit has brought in, or 不详. A row that no court has received has neither. */
export const recoveredOf = ({ suit }: SuitListRow): string | undefined =>
  suit?.last_progress && (suit.recovered ?? UNKNOWN)
/** The newest day on which the suit is known to have moved. */
export const progressDayOf = ({ suit }: SuitListRow): string | undefined =>
  suit?.last_progress?.on ?? suit?.last_progress?.after

export const suitToListRow = (suit: ListedSuit): SuitListRow => {
  const { progress, filed } = suit
  // The suit's stage does not tell that papers are still on their way to the court.
  const delivery = /^(unsent|on_hold|unknown|sending)$/.exec(filed?.stage ?? '')?.[0] ?? ''
  const state = CASE_STATES[delivery] ??
    suitStateBadge(suit) ?? { word: suit.label, tone: TONES[suit.state] ?? 'wait' }
  const number = filed?.case_number ?? suit.case_number ?? suit.entered_case_number
  const origin = suit.taken_over ? '依法院清单接管' : suitOrigin(suit.reference)
  return {
    key: suit.reference,
    suit,
    borrower: suit.borrower ?? '',
    contractNo: suit.contract_no ?? '',
    ...amountCellForSuit(suit),
    branch: suit.sub_branch,
    since: suit.overdue_since,
    court: suit.court,
    number,
    expiry: suit.state === 'dropped' ? undefined : expiryOf(suit),
    view: delivery ? 'filing' : tabForSuit(suit),
    stage: delivery || ((progress?.detail ?? progress)?.code ?? ''),
    stageName: progress && !delivery ? caseStageLabel(progress) : state.word,
    isDebtRepeated: suit.owed?.is_repeated,
    state,
    reason:
      recordsChangedNote(suit) ??
      (suit.owed?.stopped && describeStoppedSum(suit.owed)) ??
      (suit.owed?.lacks_rate ? RATE_UNKNOWN : undefined) ??
      (suit.owed?.lacks_interest ? '此前利息未填' : undefined) ??
      (suit.owed?.lacks_compound_rate ? '复利未核算' : undefined) ??
      (suit.owed?.omits_delay ? '加倍利息未核算' : undefined) ??
      origin ??
      (number ? '' : suit.reference),
  }
}

/** The answers from which the list is joined. Each is absent until it has arrived. */
export interface ListAnswers {
  list?: { loans: ListedLoan[]; suits: ListedSuit[] }
  steps?: Record<string, ApiSchemas['CaseStep']>
  filing?: { cases: ApiSchemas['FiledCase'][] }
  hearing?: { hearings: ApiSchemas['Hearing'][] }
  settlement?: ApiSchemas['Process']
  enforcement?: ApiSchemas['EnforcementList']
  /** The items of one row of 待办事项, the most urgent first. */
  todos?: ApiSchemas['Duty'][]
}

/** The row of a loan that only another answer knows. */
const bareRow = (key: string, borrower: string, contractNo: string, state: SuitListRow['state']) =>
  ({ key, borrower, contractNo, state, branch: '', stage: '', stageName: '' }) as SuitListRow

/** Marks the cases of the items. Each shows its first item in place of its next step. */
const markCasesOfTodos = (
  rows: Map<string, SuitListRow>,
  byContract: Map<string, SuitListRow>,
  todos: ApiSchemas['Duty'][],
) => {
  for (const [rank, todo] of todos.entries()) {
    const { suit = '', loan = '', contract_no: contractNo = '', kind, act, to, on } = todo
    const row =
      rows.get(suit || loan) ??
      (contractNo && !suit ? byContract.get(contractNo) : undefined) ??
      bareRow(suit || loan, todo.who, contractNo, { word: '有待办', tone: 'wait' })
    if (row.isOfTodoRow) continue
    row.isOfTodoRow = true
    row.step = {
      kind,
      act,
      to: to ?? `/suits/${row.key}`,
      rank,
      on: on ?? undefined,
      is_doubtful: todo.is_doubtful,
    }
    row.due = on ? { on, name: kind, onlyInforms: onlyInforms(todo) } : nearestDeadline(row)
    rows.set(row.key, row)
  }
}

export const joinRows = (answers: ListAnswers): SuitListRow[] => {
  const rows = new Map(answers.list?.loans.map((loan) => [loan.id, loanToListRow(loan)]))
  for (const suit of answers.list?.suits ?? []) rows.set(suit.reference, suitToListRow(suit))
  /** Another answer may be newer than the list, and may have a suit that the list still lacks. */
  const update = (reference: string, news: Partial<ListedSuit>, more: Partial<SuitListRow>) => {
    const row = rows.get(reference)
    const suit = { reference, label: '已起诉', ...row?.suit, ...news } as ListedSuit
    rows.set(reference, { ...row, ...suitToListRow(suit), ...more })
  }
  for (const hearing of answers.hearing?.hearings ?? [])
    update(hearing.suit, rows.has(hearing.suit) ? {} : hearing, { hearing })
  for (const { suit, progress, enforcement, is_debt_repeated } of answers.enforcement?.rows ?? []) {
    const { borrower, case_number, court } = suit
    const is_repeated = is_debt_repeated && Number(enforcement.owed.total) > 0
    const is_separate = rows.get(suit.reference)?.suit?.owed?.is_separate
    const owed = { ...enforcement.owed, is_repeated, is_separate }
    update(suit.reference, { borrower, case_number, court, progress, owed }, { enforcement })
  }
  for (const filing of answers.filing?.cases ?? []) {
    const { reference, stage, borrower, contract_no, progress } = filing
    const known = rows.get(reference)?.suit
    const filed = stage === 'ready' ? undefined : { state: '', label: '', ...known?.filed, stage }
    const state = filed && known ? known.state : 'approved'
    const is_changed = filed ? known?.is_changed : filing.is_changed
    update(reference, { state, filed, is_changed, borrower, contract_no, progress }, { filing })
  }
  const byContract = new Map([...rows.values()].reverse().map((row) => [row.contractNo, row]))
  for (const settlement of answers.settlement?.groups.flatMap(({ items }) => items) ?? []) {
    const { key, title: borrower, number: contractNo, state: word, tone } = settlement
    const row = rows.get(key) ?? byContract.get(contractNo)
    if (row && !row.settlement) row.settlement = settlement
    else rows.set(key, { ...bareRow(key, borrower, contractNo, { word, tone }), settlement })
  }
  for (const row of rows.values()) {
    row.step = answers.steps?.[row.key]
    // The to-do list has one item for all loans that are ready.
    if (row.loan?.result === 'ready' && hasPermission('suit.draft'))
      row.step ??= { kind: '起诉', act: '办理起诉', to: `/suits/${row.key}` }
    row.due = deadline(row.step?.kind ?? '', row.step?.on) ?? nearestDeadline(row)
    // A deadline that is near has a step of its own. A far one would hide what can be done now.
    if (row.loan?.may_declare_due && !row.step && hasPermission('suit.draft')) {
      row.step = { kind: '起诉', act: DECLARE_DUE, to: `/suits/${row.key}` }
      if (row.due?.name === '诉讼时效') row.due = undefined
    }
  }
  markCasesOfTodos(rows, byContract, answers.todos ?? [])
  return [...rows.values()]
}

const nearestDeadline = (row: SuitListRow) =>
  [
    row.expiry,
    row.enforcement?.next,
    deadline('开庭', row.hearing?.on),
    deadline('和解', row.settlement?.due),
    deadline('法院审查', row.stage === 'received' ? row.filing?.review_by : null),
  ].reduce((first, one) => (one && (!first || one.on < first.on) ? one : first))

/** 云汀市青棠区人民法院 becomes 青棠区法院. */
export const shortCourtName = (court: string): string =>
  court.replace(/^.+?市(?=.{2,}[区县]人民法院$)/, '').replace('人民法院', '法院')

export const describeMeasure = (one: ApiSchemas['EnforcementMeasure']): string => {
  const until = one.until && `${one.name === '拍卖' ? '定于' : '至'} ${one.until}`
  const parts = [one.on, one.name, one.party, one.thing, until, one.has_ended && '已结束']
  return parts.filter(Boolean).join(' ')
}

/** Formats the sum of the known amounts in yuan, and says how many amounts are unknown. */
export const describeAmountTotal = (amounts: (string | null | undefined)[]): string => {
  const known = amounts.filter((amount): amount is string => !!amount)
  if (!known.length) return '金额不明'
  const unknown = amounts.length - known.length
  return `${formatYuan(sumAmounts(known))} 元${unknown ? `（另有 ${unknown} 件金额不明）` : ''}`
}

export const toFen = (amount: string): bigint => BigInt(amount.replace('.', ''))

/** Adds decimal strings exactly, without floating-point numbers. */
export const sumAmounts = (amounts: string[]): string => {
  const fen = amounts.reduce((sum, amount) => sum + toFen(amount), 0n)
  const text = fen.toString().padStart(3, '0')
  return `${text.slice(0, -2)}.${text.slice(-2)}`
}
