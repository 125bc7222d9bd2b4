import { formatDateWithYearIfFar, daysLeftText, formatYuan } from '../common/format'
import type { PaymentDue, PaymentLegalBasis } from './display-text'

/**
 * The text of the payment summary, in plain language. The server supplies every amount and date.
 */
export interface PaymentSummaryText {
  /**
   * A warning that the borrower missed an instalment of the agreed plan. It is shown above the
   * headline.
   */
  alert?: string
  headline: string
  paragraphs: string[]
}
type HeadlineAndParagraphs = [headline: string, ...paragraphs: string[]]

const NOTHING: Partial<Record<PaymentLegalBasis, HeadlineAndParagraphs>> = {
  plan: ['现在不用您还', '银行和借款人说好了分期还款。借款人不按时还，银行才会找您。'],
  mediation: ['现在不用您还', '借款人按调解书分期还款。借款人不按时还，银行才会找您。'],
  plan_kept: ['还款方案已经还完', '按银行的记录，方案里的钱都按时还了，不用再还。'],
  judgment_appealed: [
    '现在不用按判决还钱',
    '有人上诉，判决还没有生效。欠款没有免掉，利息可能还在算。',
  ],
  enforced: ['不用再还', '法院已经执行完毕。'],
  settled: ['现在没有要您还的', '这是按银行到今天的记录。'],
  freed: ['没有要您还的', '这是银行按法院的文书录入的，以您收到的文书为准。'],
  secondary: ['现在不用您还', '您是一般保证人：借款人的财产被强制执行以后还不够的，才由您还。'],
  collateral_first: [
    '先用借款人的担保物还',
    '借款人抵押或者质押的财产不够还的部分，才由您还。要还多少，请问银行或者法院。',
  ],
  thing: ['不用您另外还钱', '借款没有还清，抵押或者质押的财产可能被拍卖。'],
}

const decisionDocumentName = (basis: PaymentLegalBasis) =>
  basis.startsWith('mediation') ? '调解书' : '判决书'

const describeNextInstalment = (
  pay: PaymentDue,
  basis: PaymentLegalBasis,
  today: string,
  sum: string,
): HeadlineAndParagraphs => {
  const by = pay.by ?? today
  const headline = `下一次：${formatDateWithYearIfFar(today, by)}还 ${sum}`
  const when = by < today ? '这一天已经过了，昨天还的钱今天才会显示' : daysLeftText(today, by)
  if (pay.kind === 'scheduled') return [headline, `${when}。按银行到今天的记录，没有逾期。`]
  if (basis === 'mediation')
    return [headline, `${when}。这是调解书里的一期，不按时还，银行可以申请强制执行。`]
  const whole = pay.after_breach ? `，算到今天是 ${formatYuan(pay.after_breach)} 元` : ''
  return [
    headline,
    `${when}。这是说好的还款方案里的一期。`,
    `如果有一期没有按时还足，就要按原来的欠款还${whole}。`,
  ]
}

const describeJudgmentPayment = (
  pay: PaymentDue,
  basis: PaymentLegalBasis,
  today: string,
  sum: string,
): HeadlineAndParagraphs => {
  const paper = decisionDocumentName(basis)
  const counted = `这是银行按${paper}算到今天的金额，以${paper}和法院算的为准。`
  if (!pay.by) return [`按${paper}要还 ${sum}`, '还款的最后一天，文书生效以后才能确定。', counted]
  if (pay.by < today)
    return [
      `今天要还 ${sum}`,
      `还款的期限 ${formatDateWithYearIfFar(today, pay.by)}已经过了。`,
      counted,
    ]
  return [
    `最晚 ${formatDateWithYearIfFar(today, pay.by)}还 ${sum}`,
    `${daysLeftText(today, pay.by)}。${counted}`,
  ]
}

const describeUnknownAmountDue = (
  pay: PaymentDue,
  basis: PaymentLegalBasis,
  today: string,
): HeadlineAndParagraphs => {
  const by = pay.by
    ? `还款日是 ${formatDateWithYearIfFar(today, pay.by)}（${daysLeftText(today, pay.by)}）。`
    : ''
  if (pay.is_stopped) return ['要还多少，请问银行', `${by}银行正在核对金额，这里暂时不显示。`]
  return basis === 'judgment' || basis === 'mediation'
    ? ['要不要还、还多少，请看法院的文书', `${by}这里还算不出金额。`]
    : ['要还多少，这里暂时算不准', `${by}请打电话问银行。`]
}

const describePaymentDue = (
  pay: PaymentDue,
  basis: PaymentLegalBasis,
  today: string,
): HeadlineAndParagraphs => {
  if (!pay.amount) return describeUnknownAmountDue(pay, basis, today)
  const sum = `${pay.is_estimate ? '约 ' : ''}${formatYuan(pay.amount)} 元`
  if (pay.kind === 'scheduled' || pay.kind === 'instalment')
    return describeNextInstalment(pay, basis, today, sum)
  if (pay.kind === 'judged') return describeJudgmentPayment(pay, basis, today, sum)
  const source =
    basis === 'mediation_broken'
      ? '这是银行按调解书算到今天的金额。银行可以申请强制执行。'
      : `这是银行按合同算到今天的金额${basis === 'claim' ? '，不是法院认定的' : ''}。`
  return [`今天要还 ${sum}`, source]
}

const missedInstalmentWarning = (pay: PaymentDue, basis: PaymentLegalBasis): string | undefined => {
  const rest = pay.kind === 'overdue' ? '以后各期的日期不变' : '剩下的钱要一次还清'
  if (basis === 'plan_broken') return `有一期没有按时还足，还款方案已经终止。${rest}。`
  return basis === 'mediation_broken' ? `调解书里有一期没有按时还足。${rest}。` : undefined
}

/** Returns the payment summary, or undefined if nothing is due and that needs no explanation. */
export const buildPaymentSummary = (
  pay: PaymentDue | null,
  basis: PaymentLegalBasis,
  today: string,
): PaymentSummaryText | undefined => {
  const texts = pay ? describePaymentDue(pay, basis, today) : NOTHING[basis]
  if (!texts) return undefined
  const [headline, ...paragraphs] = texts
  if (pay?.is_limited) paragraphs.push('这只是您担保的部分。')
  if (pay?.has_more) paragraphs.push('这笔贷款还有别的借款要还，没有算在里面，请咨询支行。')
  return { alert: pay ? missedInstalmentWarning(pay, basis) : undefined, headline, paragraphs }
}
