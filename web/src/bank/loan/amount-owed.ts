import type { components } from '../../api/bank'
import type { Tone } from '../../common/StatusBadge.vue'
import { formatYuan } from '../../common/format'

export type AmountOwed = components['schemas']['Owed']
type Loan = components['schemas']['AnyLoan']

/** The debt for a table cell: the amount, or a short reason why there is none. */
export const owedCell = (owed: AmountOwed): string => {
  if (owed.total) return formatYuan(owed.total)
  return owed.is_sold ? '已转让' : '待核定'
}

/** Whether the principal in the bank's books still says what the borrower has to repay. */
export const isOwedUnderContract = ({ owed }: Loan): boolean =>
  !owed || (owed.basis === 'contract' && !owed.is_sold)

/**
 * Returns the label 按裁判 (as decided) for a debt that follows a judgment or a court-mediated
 * settlement, because such a debt may include parts not yet due.
 */
export const debtBasisLabel = ({ owed }: Loan): string =>
  owed?.total && owed.basis !== 'contract' ? '按裁判' : ''

/** The loan's status badge. A sale, a judgment or a write-off overrides the days overdue. */
export const loanState = (loan: Loan): { word: string; tone: Tone } => {
  if (loan.owed?.is_sold) return { word: '已转让', tone: 'wait' }
  if (!isOwedUnderContract(loan) && loan.owed?.total === '0.00')
    return { word: '已无欠款', tone: 'wait' }
  if (loan.owed?.is_written_off) return { word: '已核销', tone: 'warn' }
  if (!isOwedUnderContract(loan) && loan.owed?.total && loan.tone !== 'bad')
    return { word: '裁判款项未付清', tone: 'bad' }
  return { word: loan.state, tone: loan.tone }
}

/** The principal for a table cell: the booked amount, or after a judgment the unpaid part. */
export const principalOf = (loan: Loan): string => {
  const principal = isOwedUnderContract(loan) ? loan.left : loan.owed?.principal
  return principal ? formatYuan(principal) : ''
}
