import type { components } from '../../api/bank'
import { downloadResponseAsFile } from '../../common/client'
import { daysBetween } from '../../common/format'
import { session } from '../../common/session'
import { day } from '../ui/day'
import type { Action, Item } from '../ui/types'

export type Row = components['schemas']['NoticeRow']
export type LetterKind = components['schemas']['NoticeKind']

export const KINDS: Record<LetterKind, { letter: string; right: string }> = {
  call: { letter: '提前到期通知', right: '宣布提前到期的期限' },
  demand: { letter: '催收函', right: '诉讼时效' },
  guarantor: { letter: '保证人催告函', right: '保证期间或保证债务的时效' },
}
/** The most loans in one drafting link, whose URL contains all their IDs. */
export const LINK_MOST = 200

export const writingLink = (loans: string[], kind: LetterKind): string =>
  `/notices?loans=${loans.slice(0, LINK_MOST).join(',')}&kind=${kind}`

/** Returns one link for each kind of letter, which drafts that letter for the given loans. */
export const writingActions = (loans: string[]): Action[] =>
  (Object.keys(KINDS) as LetterKind[]).map((kind) => ({
    key: kind,
    name: `起草${KINDS[kind].letter}`,
    to: writingLink(loans, kind),
  }))

export const printLetters = (rows: Row[]): Promise<void> =>
  downloadResponseAsFile(
    '/api/notices/print',
    { numbers: rows.map((row) => row.number) },
    rows.length === 1 ? `${rows[0]!.number}.pdf` : `通知-${session.value!.today}.pdf`,
  )

const MARKS: Record<Row['state'], Pick<Item, 'state' | 'tone'>> = {
  written: {},
  sent: { state: '待签收', tone: 'info' },
  refused: { state: '拒收', tone: 'bad' },
  returned: { state: '未能送达', tone: 'bad' },
  arrived: { state: '已送达', tone: 'ok' },
}

const whenOf = ({ state, on }: Row) => {
  const days = daysBetween(on, session.value!.today)
  if (state === 'returned') return `${day(on)}寄出`
  if (!days) return '今天'
  if (state === 'written') return `已等待 ${days} 天`
  return state === 'sent' ? `已寄出 ${days} 天` : day(on)
}

export const itemOf = (row: Row): Item => ({
  key: row.number,
  title: row.to + (row.to_mark ?? ''),
  due: row.due,
  when: whenOf(row),
  ...(row.state === 'written' ? { state: row.label } : { ...MARKS[row.state], says: row.label }),
})

export const badgeOf = (row: Row) => MARKS[row.state]
