import type { components } from '../../api/bank'
import { formatYuan } from '../../common/format'
import type { ExportColumn } from '../../common/list-export'
import { sumAmounts } from '../suits/rows'
import type { Field, PageAction, Values } from '../ui/types'

export type CourtFee = components['schemas']['FeeRow']
export type FeeListKind = keyof components['schemas']['FeeSheet']

const CAUSES = {
  judgment: '判决生效',
  settlement: '调解结案',
  withdrawal: '撤诉',
  dismissal: '驳回起诉',
  deemed_withdrawal: '按撤诉处理',
  refusal: '不予受理或退回',
  overpayment: '多缴',
  appeal: '发回重审或撤回上诉',
}
export const FEE_LISTS = {
  due: {
    name: '待缴费',
    day: '缴费期限',
    sum: '诉讼费（元）',
    detail: '缴款码',
    state: '待缴',
    late: '已逾期',
    says: '逾期未缴的，按撤诉处理。付款后请勾选并登记。',
  },
  sent: {
    name: '已付待到账',
    day: '付款日',
    sum: '诉讼费（元）',
    detail: '凭证号',
    state: '等待法院确认',
    late: '请向法院核实',
    says: '到账以法院的记录为准。付款两天后或临近缴费期限仍未到账的，请向法院核实，不要重复付款。',
  },
  refunds: {
    name: '待退费',
    day: '退费期限',
    sum: '预计退费（元）',
    detail: '退费原因',
    state: '等待法院退费',
    late: '逾期未退',
    says: '金额为估算，以法院文书为准。逾期未退的，请经办人催促法院；法院不退的，可以改向被告追索。',
  },
}

export const IN_PART = '尚有余款待退'
/** A suit has a row for each kind of fee that its notices state. */
export const feeKey = ({ suit, fee_kind: kind }: CourtFee) =>
  kind ? `${suit.reference}:${kind}` : suit.reference
/** Asks for the amount of a refund, or of a fee that only a paper notice states. */
export const feeSumFields = (fee: CourtFee): Field[] => {
  const { suit, cause, amount, fee_kind: kind, fee_kinds: choices = [] } = fee
  const field = (key: string, label: string) => ({
    key: `${key}:${feeKey(fee)}`,
    label,
    optional: true,
  })
  const heading = [suit.borrower, suit.case_number, kind].filter(Boolean).join(' ')
  const sum: Field = { ...field('sum', '金额（元）'), kind: 'money', known: amount, heading }
  if (kind) return [{ ...sum, label: '实付金额（元）', optional: false }]
  if (!cause) return amount ? [] : [sum, { ...field('kind', '费用种类'), kind: 'choice', choices }]
  const hint = '未选择时，少于预计金额的继续列入待退费。'
  return [
    sum,
    {
      ...field('rest', '是否退清'),
      kind: 'choice',
      choices: ['已退清', IN_PART],
      hint,
    },
  ]
}
export const statedFeeSum = (fee: CourtFee, values: Values) => {
  const [sum, kind, rest] = ['sum', 'kind', 'rest'].map((key) => values[`${key}:${feeKey(fee)}`])
  return { sum, fee_kind: fee.fee_kind ?? kind, rest: rest || undefined }
}

const whyFeesCannotMove = ([fee, ...more]: CourtFee[]) => {
  if (!fee || more.length) return '请勾选一件'
  return fee.movable ? undefined : '该案没有被告负担而法院未退的诉讼费，或已提交复核'
}
/** Asks a reviewer to let the bank claim from the defendants what the court does not refund. */
export const moveFeeAction = (chosen: CourtFee[]): PageAction => ({
  key: 'move',
  name: '改向被告追索',
  not: whyFeesCannotMove(chosen),
  says: '法院不退的，经另一人复核同意后，该款自今日起计入欠款。',
  fields: [
    { key: 'sum', label: '金额（元）', kind: 'money', known: chosen[0]?.movable },
    { key: 'reason', label: '理由', kind: 'long' },
  ],
})

export const refundCauseOrPaymentReference = (fee: Partial<CourtFee>) =>
  fee.cause ? CAUSES[fee.cause] : (fee.voucher ?? fee.payment_code)
export const totalFeeAmount = (fees: CourtFee[]): string | undefined =>
  fees.some((fee) => fee.amount) ? sumAmounts(fees.map((fee) => fee.amount ?? '0.00')) : undefined
export const describeFeeCountAndTotal = (fees: CourtFee[]): string => {
  const unknown = fees.filter((fee) => !fee.amount).length
  const total = totalFeeAmount(fees)
  if (!total) return `${fees.length} 笔`
  return `${fees.length} 笔，${formatYuan(total)} 元${unknown ? `（${unknown} 笔金额未计）` : ''}`
}

/** A column of the exported fee list. Its totals row has only an amount. */
type FeeColumn = ExportColumn<Partial<CourtFee>>
const KIND_COLUMN: FeeColumn = ['费用种类', (row) => row.fee_kind]
export const feeExportColumns = (list: FeeListKind, hasKinds = false): FeeColumn[] => [
  ['法院', (row) => row.suit?.court],
  ['案号', (row) => row.suit?.case_number],
  ['被告', (row) => row.suit?.borrower],
  ['支行', (row) => row.suit?.sub_branch],
  [FEE_LISTS[list].sum, (row) => row.amount, 'money'],
  [FEE_LISTS[list].detail, refundCauseOrPaymentReference],
  [FEE_LISTS[list].day, (row) => row.on, 'date'],
  ...(hasKinds ? [KIND_COLUMN] : []),
]
