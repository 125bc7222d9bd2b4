/** How the replies to the everyday questions fill the rows of the court's answer form. */
import type { Schemas } from './client'

type Question = Schemas['Question']
export interface Reply {
  choice: '' | 'yes' | 'no' | 'unsure'
  /** What the bank said when the choice was made. An amended claim has not been admitted. */
  claim: string
  rows: string[]
  text: string
  paid: { on: string; amount: string }[]
}
export const PAID_ROW = 'D8'

export const CHOICES = {
  rows: [
    { key: 'yes', says: '对' },
    { key: 'no', says: '不对' },
    { key: 'unsure', says: '不清楚', note: '开庭时法官会再问您' },
  ],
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

export const replyKey = (question: Question) => `question-${question.number}`
export const claimOf = (question: Question) =>
  [question.bank, ...question.rows.map((row) => row.bank)].filter(Boolean).join('\n')

export const replyTo = (question: Question, draft: Record<string, unknown>): Reply => {
  const claim = claimOf(question)
  const typed = draft[replyKey(question)] as Reply | undefined
  if (typed?.claim === claim) return typed
  return { text: '', paid: [{ on: '', amount: '' }], ...typed, choice: '', rows: [], claim }
}

/** 不对 without a tick denies all rows of the question. */
export const deniedRows = (question: Question, reply: Reply): string[] => {
  if (reply.choice !== 'no') return []
  return reply.rows.length || question.kind !== 'rows'
    ? reply.rows
    : question.rows.map((r) => r.row)
}
export const claimedPayments = (question: Question, reply: Reply) =>
  deniedRows(question, reply).includes(PAID_ROW)
    ? reply.paid.filter((one) => one.on || one.amount)
    : []

/** Only 对 admits a row. A row that is neither admitted nor denied is left out. */
export const composeAnswer = (questions: Question[], draft: Record<string, unknown>) => {
  const rows: Record<string, Schemas['Reply']> = {}
  const answer: Schemas['Answer'] = { rows }
  for (const question of questions) {
    const reply = replyTo(question, draft)
    const { choice, text } = reply
    if (!choice) continue
    for (const row of deniedRows(question, reply))
      rows[row] = {
        agrees: false,
        text,
        ...(row === PAID_ROW && { paid: claimedPayments(question, reply) }),
      }
    if (question.kind === 'mediation') answer.mediation = choice
    else if (question.kind === 'other')
      answer.other = choice === 'no' ? { agrees: false, text } : { agrees: true }
    else if (choice === 'yes') for (const { row } of question.rows) rows[row] = { agrees: true }
  }
  return answer
}
