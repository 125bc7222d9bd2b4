import { formatDateWithYearIfFar, daysLeftText, monthDay } from '../common/format'
import { explainAppealResult, explainCorrection } from './appeal-text'
import { rulingTitle, explainRulingEffects } from './ruling-text'
import {
  describeClaimedAmount,
  isDecisionFinal,
  isNotLiable,
  isPaidUp,
  owesNothingMore,
  describeAwardedAmount,
  paidUpOrWaiverNote,
  decisionDocumentName,
} from './amount-text'
import {
  explainGuarantee,
  isUnderRepaymentPlan,
  payerName,
  describeWhoIsSued,
  type CustomerSuitSummary,
  type SuitStatus,
} from './display-text'

/** A deadline or hearing that the user must not miss. */
export interface KeyDate {
  label: string
  date: string
  daysLeftText: string
  lastDay?: string
  note?: string
}
/** The state of a suit for this user, in plain language. */
export interface SuitStageText {
  headline: string
  /** The paragraphs shown below the headline. */
  paragraphs: string[]
  keyDates: KeyDate[]
}
/**
 * The fields of a suit from which its stage is described. The server sends them both for the home
 * page and for the suit's own page.
 */
export type SuitStageFacts = Pick<
  CustomerSuitSummary,
  'standing' | 'answer_by' | 'has_one_day' | 'role' | 'debtor' | 'guarantee' | 'pay' | 'pay_ground'
>
type HeadlineAndParagraphs = [headline: string, ...paragraphs: string[]]

const describeServiceDate = ({ served_on, served_ahead }: SuitStageFacts['standing']): string => {
  if (!served_on) return ''
  if (!served_ahead) return `法院记录的送达日是 ${monthDay(served_on)}。`
  return `法院写的送达日是 ${monthDay(served_ahead)}，比登记那天还晚，请向法院核对。这里先按较早的 ${monthDay(served_on)}算。`
}

/** Nothing is decided yet: the claim can still be answered, paid or settled. */
export const isUndecided = (s: SuitStatus): boolean =>
  !s.is_decided && ['served', 'waiting', 'hearing', 'heard'].includes(s.stage)

const ENDS: Record<string, HeadlineAndParagraphs> = {
  paid: ['强制执行结束了', '法院说，判决要还的已经执行完毕。'],
  none: [
    '强制执行暂时停了',
    '这叫“终结本次执行”，不是还清了：欠的钱还要还。发现财产以后，法院可以恢复执行。',
  ],
  withdrawn: ['银行撤回了执行申请', '没有还的钱，银行还可以再申请执行。'],
}

type SuitDeadline = SuitStatus['last_days'][number]
const DEADLINE_LABELS: Record<SuitDeadline['code'], string> = {
  answer: '请在这天以前书面答复法院（答辩）',
  jurisdiction: '认为不该由这家法院审理，请在这天以前提出（管辖权异议）',
  jurisdiction_appeal: '对由哪家法院审理的裁定不服，请在这天以前上诉',
  proof: '有证据的，请在这天以前交到法院（举证期限）',
  appeal: '如果不服，请在这天以前上诉',
  appeal_answer: '有人上诉了。您如果有意见，请在这天以前书面答复法院',
  perform: '请在这天以前还',
}

const listHearingAndDeadlines = (facts: SuitStageFacts, today: string): KeyDate[] => {
  const { hearing, stage } = facts.standing
  const by = (label: string, day: string): KeyDate => ({
    label,
    date: formatDateWithYearIfFar(today, day),
    daysLeftText: daysLeftText(today, day),
    lastDay: day,
  })
  const keyDates: KeyDate[] = []
  if (stage === 'hearing' && hearing?.at) {
    const keyDate = by('请到庭', hearing.at.slice(0, 10))
    const note = `${hearing.room ?? '地点请看传票'}，带身份证`
    keyDates.push({ ...keyDate, date: `${keyDate.date} ${hearing.at.slice(11, 16)}`, note })
  }
  // The defence and the jurisdiction objection usually have the same deadline. In that case the
  // page shows the date only once.
  const days = facts.standing.last_days
  const dayOfCode = (code: SuitDeadline['code']) => days.find((d) => d.code === code)?.last
  const isOneDay = dayOfCode('answer') === dayOfCode('jurisdiction')
  for (const { code, last } of days) {
    if (code === 'jurisdiction' && isOneDay) continue
    if (code === 'perform' && last === facts.pay?.by) continue // PaymentSummary.vue shows this date
    const paper = decisionDocumentName(facts.standing)
    const duty =
      code === 'perform'
        ? `${paper}要${payerName(facts)}还的，${DEADLINE_LABELS[code]}`
        : DEADLINE_LABELS[code]
    const keyDate = by(duty, last)
    if (code === 'answer' && isOneDay) keyDate.note = '认为不该由这家法院审理，也请在这天以前提出'
    keyDates.push(keyDate)
  }
  return keyDates.sort((a, b) => a.lastDay!.localeCompare(b.lastDay!))
}

const describeHearing = ({ hearing, stage }: SuitStatus, today: string): HeadlineAndParagraphs => {
  const day = hearing?.at ? formatDateWithYearIfFar(today, hearing.at.slice(0, 10)) : ''
  if (stage === 'heard') return ['等待法院的结果', `开庭定在 ${day}，这里还没有收到结果。`]
  if (!hearing?.at) return ['法院已经安排开庭', '开庭的时间请看传票。']
  const { at, room } = hearing.before ?? {}
  if (at && at !== hearing.at)
    return [`开庭改到 ${day}`, `原来定的 ${monthDay(at)} ${at.slice(11, 16)} 已经取消。`]
  const isOtherRoom = room && hearing.room && room !== hearing.room
  return [`${day}开庭`, isOtherRoom ? `地点改了，不在${room}。` : '']
}

const isAnswerDueBeforeHearing = ({ stage, hearing, last_days }: SuitStatus): boolean =>
  stage === 'hearing' &&
  last_days.some(({ code, last }) => code === 'answer' && last < (hearing?.at?.slice(0, 10) ?? ''))

/**
 * Describes a suit that the court has not decided yet. For a guarantor, the text explains the
 * guarantor's liability before the bank's claim.
 */
const describeUndecidedSuit = (facts: SuitStageFacts, today: string): HeadlineAndParagraphs => {
  const s = facts.standing
  const sued = `银行${describeWhoIsSued(facts)}`
  const part =
    facts.guarantee && !isUnderRepaymentPlan(facts)
      ? explainGuarantee(facts.guarantee, facts.debtor ?? '借款人')
      : ''
  const toAnswer =
    s.may_answer && !facts.has_one_day
      ? `从收到起诉状的第二天起，请在 ${s.answer_days} 天以内书面答复法院。`
      : ''
  const served = describeServiceDate(s)
  const again = s.earlier ? '这是银行新起诉的案件，您以前交给法院的答复不会转过来。' : ''
  const paid = isPaidUp(s) ? paidUpOrWaiverNote(s) : ''
  const planned = isUnderRepaymentPlan(facts)
    ? '有了还款方案，法院结案以前，答复和开庭仍然照旧。'
    : ''
  const goesOn = s.is_withdrawal_asked
    ? `${paid}银行已经申请撤诉。法院准许以前，答复和开庭照旧。`
    : planned || (paid && `${paid}法院准许撤诉以前，诉讼没有结束；诉讼费等费用可能还要付。`)
  if (s.stage === 'served')
    return [sued, part, describeClaimedAmount(s) + served + toAnswer, again, goesOn]
  if (s.stage === 'waiting') {
    const late = '书面答复的期限过了，开庭时您仍然可以到场说明。'
    return [sued, part, describeClaimedAmount(s) + late, again, goesOn]
  }
  const [headline, ...paragraphs] = describeHearing(s, today)
  // A hearing is the headline only if it is the nearer day, or has been moved.
  if (isAnswerDueBeforeHearing(s) && !paragraphs.some(Boolean))
    return [sued, part, describeClaimedAmount(s) + served + toAnswer, again, goesOn]
  return [headline, ...paragraphs, part, `${sued}，${describeClaimedAmount(s)}${toAnswer}`, goesOn]
}

/**
 * Describes an undecided suit together with the court's procedural ruling, if there is one. The
 * ruling is the headline while the user may appeal it or the case is being transferred.
 */
const describeUndecidedSuitWithRuling = (
  facts: SuitStageFacts,
  today: string,
): HeadlineAndParagraphs => {
  const { ruling, last_days } = facts.standing
  const [headline, ...paragraphs] = describeUndecidedSuit(facts, today)
  if (!ruling) return [headline, ...paragraphs]
  const title = rulingTitle(ruling)
  const leads =
    last_days.some((day) => day.code === 'jurisdiction_appeal') ||
    (ruling.result === 'transferred' && !facts.standing.hearing)
  return leads
    ? [title, ...explainRulingEffects(ruling), `${headline}。`, ...paragraphs]
    : [headline, `${title}。${explainRulingEffects(ruling).join('')}`, ...paragraphs]
}

const APPELLANTS = { me: '您', bank: '银行', other: '其他被告' }
const formatAppellants = (s: SuitStatus): string =>
  s.appealed_by.map((payer) => APPELLANTS[payer]).join('和') || '有人'

/**
 * Explains the extra interest for paying a judgment late (Civil Procedure Law, 民事诉讼法 264). The
 * text names the payment deadline only after it has passed, because until then the page shows it
 * separately.
 */
const explainLatePaymentInterest = (
  facts: SuitStageFacts,
  today: string,
  payer: string,
): string => {
  const s = facts.standing
  if (owesNothingMore(s) || isUnderRepaymentPlan(facts) || !facts.pay) return ''
  const by = s.judged?.pay_by ?? s.until
  const follows = '每天另加万分之一点七五的利息，银行可以申请强制执行。'
  if (!s.judged && (!by || by >= today)) return `如果判决要${payer}还，过了期限不还，${follows}`
  if (!by || by >= today) return `过了期限不还，${follows}`
  // The debt does not always grow: for example, interest stops accruing after a bankruptcy.
  const grows = !s.judged || s.owed?.today !== s.owed?.tomorrow
  const past = by === facts.pay.by ? '' : `还款的期限 ${monthDay(by)}已经过了。`
  return `${past}${grows ? `没有还的，${follows}` : ''}`
}

/**
 * Describes the outcome for a user whom the court found not liable. The text omits later steps
 * against the other defendants.
 */
const describeNotLiableOutcome = (s: SuitStatus, payer: string): HeadlineAndParagraphs => {
  const source = '这是银行按法院的文书录入的，以您收到的文书为准。'
  if (s.stage === 'mediated') return [`已经在法院达成调解，调解书没有要求${payer}还`, source]
  if (isDecisionFinal(s)) return [`法院判${payer}不用还`, source]
  const open =
    s.appealed_by.length || s.stage === 'appealed' || s.hearing
      ? `${formatAppellants(s)}上诉了，判决还没有生效，上级法院可能改判。`
      : '这里还没有判决生效的消息。有人上诉的，结果还可能变。'
  return [`法院判${payer}不用还`, open, source]
}

/**
 * The texts for a decided suit. Until the judgment is served on the user, its content is hidden.
 */
const describeDecidedSuit = (facts: SuitStageFacts, today: string): HeadlineAndParagraphs => {
  const s = facts.standing
  const payer = payerName(facts)
  const judged = s.has_decision ? describeAwardedAmount(s, facts.debtor ?? '借款人', payer) : ''
  const appeal = s.appealed_by.length ? `${formatAppellants(s)}已经上诉，判决还没有生效。` : ''
  const unserved = '法院把文书送给您以后，这里才显示结果。'
  const ownDays = `${unserved}如果不服，请在收到判决书以后 ${s.appeal_days} 天以内上诉。`
  const [hearing, ...moved] = describeHearing(s, today)
  const ended = ENDS[s.result ?? ''] ?? [
    '这一次强制执行结束了',
    '是否还有欠款，请咨询法院或者贷款的支行。',
  ]
  const textsByStage: Partial<Record<SuitStatus['stage'], HeadlineAndParagraphs>> = {
    judged: ['法院已经判决', judged || ownDays],
    may_appeal: ['法院已经判决', judged, appeal],
    past_appeal: [
      '法院已经判决',
      judged || unserved,
      `按法院的记录，${payer}已经不能上诉；有疑问请咨询法院。`,
      isDecisionFinal(s)
        ? paidUpOrWaiverNote(s) + explainLatePaymentInterest(facts, today, payer)
        : '',
    ],
    appealed: [
      `${formatAppellants(s)}上诉了，判决还没有生效`,
      '上级法院会再审理一次，请留意法院的通知。',
      judged ? `原来的判决：${judged}` : ownDays,
    ],
    appeal_decided: ['上级法院作出了裁判', judged || unserved],
    mediated: [
      '已经在法院达成调解',
      s.judged || s.further_orders ? judged : '',
      isPaidUp(s) || facts.pay?.kind !== 'unknown'
        ? paidUpOrWaiverNote(s)
        : '请按调解书写的日期和金额还款。不按时还，银行可以申请强制执行。',
    ],
    in_force: [
      '裁判已经生效',
      judged,
      paidUpOrWaiverNote(s),
      explainLatePaymentInterest(facts, today, payer),
    ],
    enforced: [
      '法院正在强制执行',
      s.judged?.part === 'debtor' ? '' : judged,
      paidUpOrWaiverNote(s),
      isPaidUp(s) ? '请向法院确认结案。' : '对应当还款而没有还的人，法院可以冻结账户、查封财产。',
    ],
    enforcement_ended: isPaidUp(s)
      ? ['这一次强制执行结束了', paidUpOrWaiverNote(s)]
      : [...ended, paidUpOrWaiverNote(s)],
  }
  return textsByStage[s.stage] ?? [hearing, ...moved, '这是裁判以后的又一次审理。']
}

/** The texts for a suit that ended without a judgment. Returns null for any other suit. */
const describeEndWithoutJudgment = (s: SuitStatus, payer: string): HeadlineAndParagraphs | null => {
  const on = s.since ? ` ${monthDay(s.since)}` : ''
  const again = isPaidUp(s)
    ? paidUpOrWaiverNote(s)
    : '没有还清的钱不会因此免掉，银行还可以再起诉。新的起诉，法院送达给您以后这里才会显示。'
  const textsByStage: Partial<Record<SuitStatus['stage'], HeadlineAndParagraphs>> = {
    concluded: ['法院登记了结案', '结果请看法院的文书，或者拨 12368 咨询。'],
    withdrawn: ['银行撤诉了', `法院${on}准许。`, again],
    deemed_withdrawn: ['法院按撤诉处理了', again],
    dropped: [`银行在这个案件里不再起诉${payer}`, again],
    dismissed: ['法院作出了裁定', '法院把裁定书送给您以后，这里才显示结果。'],
  }
  const isDismissed = s.ruling?.kind === 'dismissal' && ['dismissed', 'appealed'].includes(s.stage)
  if (s.ruling && (isDismissed || s.ruling.kind.startsWith('appeal_')))
    return [rulingTitle(s.ruling), ...explainRulingEffects(s.ruling)]
  return textsByStage[s.stage] ?? null
}

const describeSuitStage = (facts: SuitStageFacts, today: string): HeadlineAndParagraphs => {
  if (isUndecided(facts.standing)) return describeUndecidedSuitWithRuling(facts, today)
  const ended = describeEndWithoutJudgment(facts.standing, payerName(facts))
  return (
    ended ??
    (isNotLiable(facts.standing)
      ? describeNotLiableOutcome(facts.standing, payerName(facts))
      : describeDecidedSuit(facts, today))
  )
}

export const buildSuitStageText = (facts: SuitStageFacts, today: string): SuitStageText => {
  const [headline, ...paragraphs] = describeSuitStage(facts, today)
  return {
    headline,
    paragraphs: [
      explainAppealResult(facts.standing.appeal_result),
      ...paragraphs,
      explainCorrection(facts.standing.papers),
    ].filter(Boolean),
    keyDates: listHearingAndDeadlines(facts, today),
  }
}

/** The user's options and the next steps, once a served judgment orders a payment. */
export const optionsAfterJudgment = (
  s: SuitStatus,
  payer: string,
): [label: string, text: string][] => {
  if (!s.has_decision || isNotLiable(s) || isPaidUp(s)) return []
  if (s.stage === 'may_appeal')
    return [
      ['怎么上诉', '写上诉状，交到作出判决的法院，按通知交上诉费。上级法院会再审理一次。'],
      [
        '都不上诉',
        s.judged
          ? '判决生效，要在判决书写的期限以内还。'
          : `判决生效。${payer}要不要还，请看判决书。`,
      ],
    ]
  if (s.stage === 'enforced' || (s.stage === 'enforcement_ended' && s.result === 'none'))
    return [
      ['无力还款', '主动向法院说清收入和财产，可以商量分期。'],
      ['生活费', '个人和家人必需的生活费，法院应当留下。'],
      ['隐瞒财产', '可能被限制消费、罚款、拘留。'],
    ]
  return []
}
