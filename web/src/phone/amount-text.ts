/** Builds the sentences about the amounts in a suit. The server calculates all of these amounts. */
import { longDate, monthDay, formatYuan } from '../common/format'
import type { SuitStatus } from './display-text'

type JudgmentTerms = NonNullable<SuitStatus['judged']>

export const isNotLiable = (s: SuitStatus): boolean => s.judged?.part === 'none'
/** Whether the decision is final: the court says so, or every party's appeal period has expired. */
export const isDecisionFinal = (s: SuitStatus): boolean =>
  (s.stage === 'past_appeal' && !!s.judged?.pay_by) ||
  ['appeal_decided', 'mediated', 'in_force', 'enforced', 'enforcement_ended'].includes(s.stage)
export const decisionDocumentName = (s: SuitStatus): string =>
  s.stage === 'mediated' ? '调解书' : '判决书'

/**
 * States the amount that the bank currently claims. If the bank amended its claim and the new
 * amount is unknown, the text refers the user to the court's documents.
 */
export const describeClaimedAmount = (s: SuitStatus): string => {
  const last = s.amendments[s.amendments.length - 1]
  if (!last) return `要求还 ${formatYuan(s.total)} 元。`
  if (!last.after)
    return `原来要求还 ${formatYuan(last.before)} 元，后来申请变更，新的金额请看法院送来的文书。`
  return last.is_granted
    ? `原来要求还 ${formatYuan(last.before)} 元，现在改成 ${formatYuan(last.after)} 元。`
    : `要求还 ${formatYuan(last.before)} 元，又申请改成 ${formatYuan(last.after)} 元，法院还没有准许。`
}

/** Explains the user's liability under the judgment or settlement (民法典 687, 688, 700). */
const explainGuarantorLiability = (j: JudgmentTerms, debtor: string): string => {
  const left =
    j.limit_left === '0.00' ? '已经付足' : `还剩 ${formatYuan(j.limit_left ?? '0.00')} 元`
  const paid = j.limit_left ? `，按银行的记录${left}` : ''
  const principal = j.principal_limit
    ? `本金您最多承担 ${formatYuan(j.principal_limit)} 元，利息和费用另算。`
    : ''
  const limit = j.limit ? `您最多承担 ${formatYuan(j.limit)} 元${paid}。` : principal
  const recourse = `您还了，可以再向${debtor}要回来。`
  if (j.part === 'joint' && j.collateral_first)
    return `先用${debtor}抵押或者质押的财产还，不够的部分才由您还。${limit}${recourse}`
  if (j.part === 'joint') return `您负连带责任：银行可以只找您一个人要。${limit}${recourse}`
  if (j.part === 'general')
    return `您负一般保证责任：${debtor}的财产被强制执行以后还不够的，才由您还。${limit}${recourse}`
  return j.part === 'thing' ? `您只用抵押或者质押的财产承担。${limit}` : limit
}

/**
 * States the amount that the judgment or settlement orders to be paid. If that amount is unknown,
 * the text refers to the court's document and never shows the bank's claim instead.
 */
export const describeAwardedAmount = (s: SuitStatus, debtor: string, payer: string): string => {
  const j = s.judged
  if (s.further_orders && !j)
    return `${decisionDocumentName(s)}还有这里算不了的内容：“${s.further_orders}”${payer}要不要还、还多少，请看${decisionDocumentName(s)}，或者问贷款的支行。`
  if (!j) {
    const text = s.judgment ? `法院登记的是“${s.judgment}”。` : ''
    return `${text}${payer}要不要还、还多少，以${decisionDocumentName(s)}为准。`
  }
  const sum = `${s.stage === 'mediated' ? '调解约定' : '判决'}${j.part === 'debtor' ? '' : debtor}还 ${formatYuan(j.total)} 元`
  // Mention the amount that the bank claimed only if the court awarded less. A higher award merely
  // means that the court counted interest up to a later date.
  const asked =
    Number(j.asked) > Number(j.total) ? `（银行要的是 ${formatYuan(j.asked ?? '')} 元）` : ''
  const more = s.owed && s.owed.today !== s.owed.tomorrow ? '，以后的利息另算' : ''
  const further = s.further_orders ? `${decisionDocumentName(s)}还写了：“${s.further_orders}”` : ''
  return `${sum}${asked}${more}。${explainGuarantorLiability(j, debtor)}${further}`
}

/**
 * Whether interest has accrued since the judgment: the payments plus the remaining debt exceed the
 * judged sum and the court fee.
 */
export const hasInterestAccrued = ({ judged, owed, payments }: SuitStatus): boolean => {
  const fenOf = (...sums: (string | null | undefined)[]) =>
    sums.reduce((all, sum) => all + Math.round(Number(sum ?? 0) * 100), 0)
  return fenOf(owed?.today, ...payments.map((p) => p.amount)) > fenOf(judged?.total, judged?.fee)
}

export const isPaidUp = (s: SuitStatus): boolean => s.owed?.today === '0.00'

/** Whether this user owes nothing more, whatever the other defendants still owe. */
export const owesNothingMore = (s: SuitStatus): boolean =>
  isPaidUp(s) || s.judged?.limit_left === '0.00'

/**
 * Warns that an amount which the bank waived may not be deducted yet. The deduction appears only
 * after staff re-enter the judgment's amounts.
 */
export const waivedAmountWarning = ({ judged }: SuitStatus): string =>
  judged?.remitted
    ? `银行减免过 ${formatYuan(judged.remitted)} 元，这个金额可能还没有扣除，请咨询支行。`
    : ''

/** Whether this user may be liable for only part of the debt. */
export const isPartlyLiable = ({ judged }: SuitStatus): boolean =>
  !!judged &&
  (!!judged.limit ||
    !!judged.collateral_first ||
    judged.part === 'general' ||
    judged.part === 'thing')

/**
 * Returns a sentence saying that the debt is fully paid. If it is not, returns the warning about an
 * amount that the bank waived, or '' if there was no waiver.
 */
export const paidUpOrWaiverNote = (s: SuitStatus): string => {
  if (!s.owed) return ''
  if (!isPaidUp(s)) return waivedAmountWarning(s)
  return `按银行的记录，${s.judged ? `${decisionDocumentName(s)}要还的` : '逾期的钱'}已经付清。`
}

const FROZEN: Record<string, [how: string, what: string]> = {
  deposit: ['冻结', '存款'],
  movable: ['查封或者扣押', '动产'],
  other: ['查封或者冻结', '房产或其他财产'],
}
export const describeAssetPreservation = (
  preservation: SuitStatus['preserved'][number],
  today: string,
  payer: string,
): string => {
  const [how, what] = FROZEN[preservation.kind ?? ''] ?? ['保全', '财产']
  const done = `法院${preservation.on ? ` ${monthDay(preservation.on)}` : ''}${how}了${payer}的${what}`
  if (preservation.released_on) return `${done}，${monthDay(preservation.released_on)}已经解除。`
  if (!preservation.until) return `${done}。`
  if (preservation.until < today)
    return `${done}，期限是 ${longDate(preservation.until)}。有没有延长，请咨询法院。`
  return `${done}，到 ${longDate(preservation.until)}，到期可以延长。`
}
