import type { components } from '../api/bank'
import { daysBetween } from '../common/format'
import type { ExportColumn } from '../common/list-export'
import { caseStageLabel } from '../common/case-states'
import { sumAmounts } from './suits/rows'

export type EnforcementRow = components['schemas']['EnforcementRow']
type EnforcementMeasure = components['schemas']['EnforcementMeasure']

/**
 * The tabs of the list of enforcement cases. Every key except `all` is the code of a case stage.
 */
export const STAGES = [
  { key: 'all', name: '全部' },
  { key: 'enforceable', name: '待申请执行' },
  { key: 'enforcing', name: '执行中' },
  { key: 'suspended', name: '终本' },
]
const SOON_DAYS = 30

const nextDeadlineDate = (row: EnforcementRow) => row.enforcement.next?.on ?? '9999'
export const compareByNextDeadline = (a: EnforcementRow, b: EnforcementRow): number =>
  Number(nextDeadlineDate(a) > nextDeadlineDate(b)) -
  Number(nextDeadlineDate(a) < nextDeadlineDate(b))
export const isDueSoon = ({ enforcement: { next } }: EnforcementRow, today: string): boolean =>
  !!next && daysBetween(today, next.on) <= SOON_DAYS
/**
 * Sums the amounts owed. A debt with two suits, such as against the borrower and a guarantor,
 * counts once.
 */
export const totalOwed = (rows: EnforcementRow[]): string =>
  sumAmounts(
    rows.filter((row) => !row.is_debt_repeated).map((row) => row.enforcement.owed.total ?? '0.00'),
  )

/** The debtor and the asset that a measure concerns. */
export const formatDebtorAndAsset = (measure: EnforcementMeasure): string =>
  [measure.party, measure.thing].filter(Boolean).join('，')
/**
 * Formats the date of an enforcement measure: the scheduled day of an auction, or the end date of
 * any other measure.
 */
export const formatMeasureDate = ({ name, until }: EnforcementMeasure): string | undefined =>
  until && `${name === '拍卖' ? '定于' : '至'} ${until}`
const describeMeasure = (measure: EnforcementMeasure) =>
  [
    measure.on,
    measure.name,
    formatDebtorAndAsset(measure),
    formatMeasureDate(measure),
    measure.has_ended && '已结束',
  ]
    .filter(Boolean)
    .join(' ')

/**
 * Removes brackets and spaces, so that a search finds a case number with either Chinese or ASCII
 * brackets.
 */
const stripBracketsAndSpaces = (text: string) => text.replace(/[()（）\s]/g, '')
export const matchesSearch = ({ suit, enforcement }: EnforcementRow, searchText: string): boolean =>
  !searchText ||
  [
    suit.borrower,
    suit.contract_no,
    suit.case_number,
    suit.court,
    suit.sub_branch,
    enforcement.number ?? '',
    ...enforcement.measures.filter((one) => !one.has_ended).map(describeMeasure),
  ].some((text) => stripBracketsAndSpaces(text).includes(stripBracketsAndSpaces(searchText)))

export const COLUMNS: ExportColumn<EnforcementRow>[] = [
  ['借款人', (row) => row.suit.borrower],
  ['合同编号', (row) => row.suit.contract_no],
  ['支行', (row) => row.suit.sub_branch],
  ['经办人', (row) => row.officer],
  ['法院', (row) => row.suit.court],
  ['诉讼案号', (row) => row.suit.case_number],
  ['执行案号', (row) => row.enforcement.number],
  ['阶段', (row) => caseStageLabel(row.progress)],
  ['申请或立案日', (row) => row.enforcement.since, 'date'],
  ['当前欠款（元）', (row) => row.enforcement.owed.total, 'money'],
  ['已收回（元）', (row) => row.enforcement.recovered, 'money'],
  ['执行措施', (row) => row.enforcement.measures.map(describeMeasure).join('；')],
  ['下一期限', (row) => row.enforcement.next?.on, 'date'],
  ['期限事项', ({ enforcement: { next } }) => [next?.name, next?.about].filter(Boolean).join('：')],
]
