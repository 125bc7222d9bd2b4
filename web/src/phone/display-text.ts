import { daysBetween, longDate, monthDay, formatYuan } from '../common/format'
import type { components } from '../api/phone'

type Schemas = components['schemas']
export type CustomerLoanSummary = Schemas['MyLoan']
export type CustomerSuitSummary = Schemas['MySuit']
export type SuitStatus = Schemas['Standing']
export type CourtSyncStatus = Schemas['CourtNews']
export type Suit = Schemas['Suit']
export type PaymentDue = NonNullable<Schemas['PayLine']>
export type PaymentLegalBasis = Schemas['PayGround']
export type LoanPaymentInfo = Pick<
  CustomerLoanSummary,
  'pay' | 'pay_ground' | 'instalments' | 'court_fee'
>
export type Claim = Schemas['PhoneClaim']
export type EvidenceItem = Schemas['PhoneEvidence']

export const yuanToFen = (amount: string): number => Number(amount.replace('.', ''))
export const formatFenAsYuan = (fen: number): string => formatYuan((fen / 100).toFixed(2))

/** Whether an agreed repayment plan replaces the amount that was claimed or judged. */
export const isUnderRepaymentPlan = ({ pay_ground }: LoanPaymentInfo): boolean =>
  pay_ground === 'plan' || pay_ground === 'plan_kept'
/**
 * Whether to show the loan's outstanding principal. It is hidden under a repayment plan or a court
 * decision, where the user could mistake it for the amount to pay.
 */
export const shouldShowPrincipal = (loan: CustomerLoanSummary): boolean =>
  !loan.judged &&
  !loan.has_service_ended &&
  /^(contract|claim|plan_broken|secondary|thing)$/.test(loan.pay_ground)
/**
 * Whether the payment summary appears above the suit's details. It does for a repayment plan, a
 * mediated settlement, and a judgment with a payment date.
 */
export const isPaymentShownFirst = ({ pay, pay_ground }: LoanPaymentInfo): boolean =>
  /^(plan|mediation)/.test(pay_ground) || (pay?.kind === 'judged' && !!pay.by)

/**
 * Says why repayments are missing from a loan's page, or '' if none can be. A balance that is lower
 * than the amount drawn shows that the bank has received money which it has not listed.
 */
export const describeUnlistedRepayments = (loan: {
  books?: { on: string } | null
  payments?: unknown[]
  drawn: string
  left: string
}): string => {
  const where = '可以带身份证到贷款的支行，请银行打印还款明细。'
  if (loan.books) return `${longDate(loan.books.on)}和更早的还款，这里没有列全。${where}`
  if (loan.payments?.length) return ''
  return loan.left === loan.drawn ? '银行还没有还款的记录。' : `以前的还款这里没有列出。${where}`
}

/** The plain name of each kind of evidence, and what the bank wants to prove with it. */
const KINDS: Record<string, [name: string, aim: string]> = {
  identity: ['身份证件', '借款和担保的是谁'],
  check: ['身份核验记录', '签合同的时候核对过是本人'],
  contract: ['借款合同', '借了多少、利率多少、什么时候还'],
  guarantee: ['保证合同', '谁答应替借款人还钱'],
  security: ['抵押或质押合同', '用什么东西担保'],
  drawdown: ['放款记录', '银行哪天放了多少钱'],
  repayment: ['还款记录', '哪天还了多少钱'],
  reminder: ['催收通知', '银行提醒过还款'],
  acceleration: ['提前到期通知', '银行要求提前还清'],
  succession: ['继承或变更材料', '现在由谁来还'],
  cost: ['费用单据', '为追讨欠款花的钱'],
  calculation: ['利息计算表', '欠的钱是怎么算出来的'],
}
/**
 * For each kind of annex to the evidence: its plain-language name, and what the bank wants to prove
 * with it. If the name is undefined, the annex's description from the server is shown.
 */
const ANNEXES: Record<string, [name: string | undefined, aim: string]> = {
  operator: ['经营者的身份证件', '这家店是谁经营的'],
  failed_check: ['身份核验记录（有没通过的）', '每次核对是不是本人的结果'],
  consent: [undefined, '签过哪些协议、同意过什么'],
  withdrawn: [undefined, '签过哪些协议、撤回过哪些授权'],
  demand: ['发给担保人的通知', '银行哪天找过担保人'],
  undelivered: ['没有送到的通知', '哪些通知被退回或拒收了'],
}
const evidenceBaseName = (item: EvidenceItem): string => {
  const usual = item.title ?? KINDS[item.kind]?.[0] ?? '其他材料'
  if (item.annex === 'original') return `${usual}（${item.about}）`
  const annex = ANNEXES[item.annex ?? '']
  return annex ? (annex[0] ?? item.about ?? usual) : usual
}
export const evidenceDisplayName = (item: EvidenceItem): string =>
  evidenceBaseName(item) + (item.is_copy ? '（缩小的副本）' : '')
export const whatEvidenceProves = (item: EvidenceItem): string =>
  ANNEXES[item.annex ?? '']?.[1] ?? KINDS[item.kind]?.[1] ?? '和这笔贷款有关的事'
/**
 * Whether this evidence item is a routine annex, such as a consent form, and not one that is
 * unfavourable to the bank, such as a failed identity check.
 */
export const isRoutineAttachment = (item: EvidenceItem): boolean =>
  /^(original|operator|check|consent|demand)$/.test(item.annex ?? '')
/** Returns the evidence item's short description, or '' if its name already contains that text. */
export const evidenceSubtitle = (item: EvidenceItem): string =>
  item.about && !evidenceBaseName(item).includes(item.about) ? item.about : ''

/**
 * Returns who has to pay, for use in sentences. This is the firm's name if the user owns the
 * borrowing firm and did not guarantee its loan. Otherwise it is 您 (you).
 */
export const payerName = (s: Pick<CustomerSuitSummary, 'role' | 'debtor' | 'guarantee'>): string =>
  s.role === 'owner' && s.debtor && !s.guarantee ? s.debtor : '您'

/** Says whom the bank has sued, from the user's point of view. */
export const describeWhoIsSued = (s: Pick<CustomerSuitSummary, 'role' | 'debtor'>): string => {
  if (s.role === 'borrower' || !s.debtor) return '起诉了您'
  if (s.role === 'owner') return `起诉了您的${s.debtor}`
  return `起诉了${s.debtor}，也起诉了您（担保人）`
}

const PART_NAMES = [
  ['principal', '没还的本金'],
  ['interest', '到期前的利息'],
  ['penalty', '到期后的利息（罚息）'],
  ['compound', '利息的利息（复利）'],
  ['costs', '追讨欠款的费用'],
] as const

/** The parts' names if the bank's books give all interest as one sum. */
export const partNames = (books?: { is_lump: boolean }) =>
  PART_NAMES.map(
    ([key, name]) => [key, books?.is_lump && key === 'interest' ? '没还的利息' : name] as const,
  )

const explainClaimedPrincipal = (c: Claim): string => {
  const unclaimed = yuanToFen(c.drawn) - yuanToFen(c.repaid) - yuanToFen(c.principal)
  if (unclaimed < 0) return '请看计算过程。'
  const repaid = c.repaid === '0.00' ? '还没有还过本金' : `还过 ${formatYuan(c.repaid)} 元`
  const rest = unclaimed ? `，另有 ${formatFenAsYuan(unclaimed)} 元这次没有起诉` : ''
  return `借了 ${formatYuan(c.drawn)} 元，${repaid}${rest}。`
}

/**
 * Explains how the penalty interest was calculated. The text gives the daily amount only for the
 * days on which that amount applied, and states the remainder, so that its figures add up exactly.
 */
const explainPenaltyInterest = (c: Claim): string => {
  const first = c.penalty_from ? monthDay(c.penalty_from) : '逾期'
  if (!c.daily_from || !c.until) return `从${first}算起，每天的金额有变化，请看计算过程。`
  const days = daysBetween(c.daily_from, c.until) + 1
  const product = days * yuanToFen(c.daily)
  const rest = yuanToFen(c.penalty) - product
  const steady = `从${monthDay(c.daily_from)}起每天 ${formatYuan(c.daily)} 元，${days} 天是 ${formatFenAsYuan(product)} 元。`
  if (rest === 0) return steady
  if (rest < 0)
    return `${steady}${c.payments.length ? '算上以前的和已经还的' : '算上四舍五入的零头'}，再减 ${formatFenAsYuan(-rest)} 元。`
  if (c.daily_from === c.penalty_from)
    return `${steady}算上四舍五入的零头，再加 ${formatFenAsYuan(rest)} 元。`
  return `${steady}再加 ${formatFenAsYuan(rest)} 元，是${first}到${monthDay(c.daily_from)}之间的罚息（含零头）。那时逾期的本金或利率不同，每天的金额也不同。`
}

/**
 * Splits a claim into principal, interest, penalty interest, compound interest and costs, each with
 * a plain-language name and an explanation. Parts of zero are omitted.
 */
export const itemizeClaim = (c: Claim): { name: string; sum: string; why: string }[] => {
  const why = {
    principal: explainClaimedPrincipal(c),
    interest: '按合同的利率，算到应当还清的那天。',
    penalty: explainPenaltyInterest(c),
    compound: '没有按时付的利息又产生的利息。',
    costs: '律师费等，合同约定由借款人承担。',
  }
  if (c.books)
    for (const key of ['interest', 'penalty', 'compound'] as const)
      why[key] = `按银行 ${longDate(c.books.on)}的账面余额，以后的按合同计算。`
  const all = partNames(c.books).map(([key, name]) => ({ name, sum: c[key], why: why[key] }))
  return all.filter((part) => part.sum !== '0.00')
}

/** Explains to the user what it means to be sued as a guarantor (民法典 687, 688, 700). */
export const explainGuarantee = (
  guarantee: NonNullable<Suit['guarantee']>,
  debtor: string,
): string => {
  const limit = guarantee.limit ? `合同写的最高额是 ${formatYuan(guarantee.limit)} 元。` : ''
  const how =
    guarantee.mode === 'general'
      ? `银行说是一般保证：${debtor}的财产被强制执行以后还不够的，可以找您一个人要。`
      : `${guarantee.mode ? '银行说是连带保证：' : ''}银行可以只找您一个人要${guarantee.limit ? '' : '全部的钱'}。`
  return `您是担保人。${how}${limit}您还了，可以再向${debtor}要回来。`
}

const COURT_EVENT_LABELS: Record<string, string> = {
  hearing: '开庭',
  defence: '您的书面答复',
  evidence: '银行补交证据',
  decision: '法院的结果',
  decision_served: '文书送给您',
  appeal: '有一方上诉',
  appeal_decision: '上诉的结果',
  final_served: '文书送给您',
  effective: '裁判生效',
  enforcement: '执行立案',
  enforcement_ended: '执行结束',
  concluded: '结案',
}
/**
 * Returns the label and the date of one event at the court, with the court's local time if known,
 * as in 1月20日 14:30.
 */
export const formatCourtEvent = (event: Suit['news'][number]): { what: string; when: string } => ({
  what: COURT_EVENT_LABELS[event.code] ?? '法院有新的消息',
  when: event.at ? `${monthDay(event.at)} ${event.at.slice(11, 16)}` : monthDay(event.on),
})
