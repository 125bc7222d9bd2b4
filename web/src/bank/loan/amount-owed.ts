import type { components } from '../../api/bank'
import type { Tone } from '../../common/StatusBadge.vue'
import { formatYuan } from '../../common/format'

export type AmountOwed = components['schemas']['Owed']
type Loan = components['schemas']['AnyLoan']

/** The debt for a table cell: the amount, or a short reason why there is none. */
export const formatAmountOwed = (owed: AmountOwed): string => {
  if (owed.total) return formatYuan(owed.total)
  return owed.is_sold ? '已转让' : '待核定'
}

/** The last calculated sum of a stopped debt, with its day and the cause; '' for any other debt. */
export const describeStoppedSum = (owed?: AmountOwed): string => {
  if (!owed?.stopped) return ''
  const { on, total, says } = owed.stopped
  return total ? `暂计至 ${on} 为 ${formatYuan(total)} 元，${says}` : says
}

/**
 * Whether the debt is still governed by the loan contract, and not by a judgment or a sale. Only
 * then is the principal in the bank's books what the borrower must repay.
 */
export const isOwedUnderContract = ({ owed }: Loan): boolean =>
  !owed || (owed.basis === 'contract' && !owed.is_sold)

/**
 * Returns the label 按裁判 (as decided) for a debt that follows a judgment or a court-mediated
 * settlement, because such a debt may include parts not yet due.
 */
export const judgmentDebtLabel = ({ owed }: Loan): string =>
  owed?.total && owed.basis !== 'contract' ? '按裁判' : ''

/** The loan's status badge. A sale, a judgment or a write-off overrides the days overdue. */
export const loanStatusBadge = (loan: Loan): { word: string; tone: Tone } => {
  if (loan.owed?.is_sold) return { word: '已转让', tone: 'wait' }
  if (loan.owed?.stopped) return { word: '欠款待核定', tone: 'warn' }
  if (!isOwedUnderContract(loan) && loan.owed?.total === '0.00')
    return { word: '已无欠款', tone: 'wait' }
  if (loan.owed?.is_written_off) return { word: '已核销', tone: 'warn' }
  if (!isOwedUnderContract(loan) && loan.owed?.total && loan.tone !== 'bad')
    return { word: '裁判款项未付清', tone: 'bad' }
  return { word: loan.state, tone: loan.tone }
}

/**
 * Formats the outstanding principal: the amount in the bank's books, or after a judgment the unpaid
 * part of the awarded principal.
 */
export const formatOutstandingPrincipal = (loan: Loan): string => {
  const principal = isOwedUnderContract(loan) ? loan.left : loan.owed?.principal
  return principal ? formatYuan(principal) : ''
}
