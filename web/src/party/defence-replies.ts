/**
 * Handles the defendant's replies to the plain-language questions. The server turns the replies
 * into the rows of the official defence form.
 */
import type { Schemas } from './client'

type DefenceQuestion = Schemas['Question']
type FormDraft = Record<string, unknown>
export interface DefenceReply {
  choice: '' | 'yes' | 'no' | 'unsure'
  /**
   * The bank's claim at the time of this reply, kept so that the reply does not admit a claim that
   * the bank amended later.
   */
  claim: string
  rows: string[]
  text: string
  paid: { on: string; amount: string }[]
}
export const PAID_ROW = 'D8'
/** The rows whose figures change with a repayment. */
export const REPAYMENT_ROWS = [PAID_ROW, 'B1', 'B2', 'B8']
const TOPIC_OF_OTHER = 8

const UNSURE = { key: 'unsure', says: '不清楚', note: '开庭时法官会再问您' }
export const CHOICES = {
  fact: [{ key: 'yes', says: '对' }, { key: 'no', says: '不对' }, UNSURE],
  notice: [{ key: 'yes', says: '收到了' }, { key: 'no', says: '没有收到，或者日子不对' }, UNSURE],
  claim: [{ key: 'yes', says: '同意' }, { key: 'no', says: '不同意' }, UNSURE],
  other: [
    { key: 'yes', says: '没有' },
    { key: 'no', says: '有' },
  ],
  mediation: [
    { key: 'yes', says: '愿意' },
    { key: 'no', says: '不愿意' },
    { key: 'unsure', says: '先听听怎么调解' },
  ],
}

export const draftKeyForQuestion = (question: DefenceQuestion) => `reply-${question.number}`

/**
 * Converts a reply from a draft that an earlier release saved. That release asked one question for
 * each topic, covering both facts and claims. An old "no" carries over to the form rows that it
 * denied. An old "yes" carries over only to the fact that its question named.
 */
const migrateLegacyReply = (question: DefenceQuestion, draft: FormDraft): Partial<DefenceReply> => {
  const topic = question.topic ?? question.number
  const former = draft[`question-${topic}`] as DefenceReply | undefined
  if (!former) return {}
  const { choice, text, paid } = former
  if (!question.rows.length) return { choice, text }
  const all = question.rows.map(({ row }) => row)
  const deniesAll = !former.rows.length && topic !== TOPIC_OF_OTHER
  const rows = all.filter((row) => deniesAll || former.rows.includes(row))
  if (choice === 'no') return rows.length ? { choice, rows, text, paid } : {}
  if (choice !== 'yes') return { choice, text, paid }
  const wasAsked = question.subject === 'fact' && question.number === topic
  return wasAsked && former.claim.includes(question.claim) ? { choice } : {}
}

export const readReplyFromDraft = (question: DefenceQuestion, draft: FormDraft): DefenceReply => {
  const { claim } = question
  const empty: DefenceReply = {
    choice: '',
    claim,
    rows: [],
    text: '',
    paid: [{ on: '', amount: '' }],
  }
  const typed = draft[draftKeyForQuestion(question)] as DefenceReply | undefined
  if (!typed) return { ...empty, ...migrateLegacyReply(question, draft) }
  return typed.claim === claim ? typed : { ...empty, text: typed.text, paid: typed.paid }
}

/**
 * Returns the ids of the defence form's rows that a reply denies. A "no" without any ticked row
 * denies all rows of the question.
 */
export const deniedDefenceFormRows = (question: DefenceQuestion, reply: DefenceReply): string[] => {
  if (reply.choice !== 'no') return []
  return reply.rows.length ? reply.rows : question.rows.map((r) => r.row)
}
export const paymentsClaimedInReply = (question: DefenceQuestion, reply: DefenceReply) =>
  deniedDefenceFormRows(question, reply).includes(PAID_ROW)
    ? reply.paid.filter((one) => one.on || one.amount)
    : []

/** Accepts no amount that parse_money_field in src/app/form/input_form.c would refuse. */
const isAmount = (typed: string): boolean => {
  const text = typed.replace(/[！-～\s]/g, (wide) => wide.normalize('NFKC'))
  return (
    /^(0|[1-9]\d{0,11}|[1-9]\d{0,2}([, ]\d{3}){1,3})(\.\d\d?)?$/.test(text) && /[1-9]/.test(text)
  )
}

/** Says what is wrong with the repayments in a reply, in the words of its screen, or returns ''. */
export const describePaymentMistake = (
  question: DefenceQuestion,
  reply: DefenceReply,
  today: string,
): string => {
  for (const paid of paymentsClaimedInReply(question, reply)) {
    const which = reply.paid.length > 1 ? `第 ${reply.paid.indexOf(paid) + 1} 笔的` : ''
    if (!isAmount(paid.amount)) return `${which}“多少元”请只填数字，比如两万元填 20000。`
    if (!/^20\d\d-/.test(paid.on) || paid.on > today)
      return `${which}“哪天还的”请选今天或者以前的日期。记不清的，请不填这一笔，写在“怎么还的”里。`
  }
  return ''
}

/**
 * Builds the replies in the server's format. Fields that no longer apply are left out, such as the
 * reasons for a "no" that the defendant changed to "yes".
 */
export const buildRepliesPayload = (questions: DefenceQuestion[], draft: FormDraft) => {
  const replies: Record<string, Schemas['FilingApiQuestionReply']> = {}
  for (const question of questions) {
    const reply = readReplyFromDraft(question, draft)
    const { choice, claim, rows, text } = reply
    const paid = paymentsClaimedInReply(question, reply)
    if (choice === 'no') replies[question.number] = { choice, rows, text, ...(paid[0] && { paid }) }
    else if (choice) replies[question.number] = { choice, claim }
  }
  return replies
}
