import type { components } from '../../api/bank'
import { downloadResponseAsFile } from '../../common/client'
import { daysBetween } from '../../common/format'
import { session } from '../../common/session'
import { formatShortDate } from '../ui/short-date'
import type { PageAction, WorklistEntry } from '../ui/types'

export type LetterSummary = components['schemas']['NoticeRow']
export type LetterKind = components['schemas']['NoticeKind']

export const KINDS: Record<LetterKind, { letter: string; right: string }> = {
  call: { letter: '提前到期通知', right: '宣布提前到期的期限' },
  demand: { letter: '催收函', right: '诉讼时效' },
  guarantor: { letter: '保证人催告函', right: '保证期间或保证债务的时效' },
}
/** The maximum number of loans in one link for drafting letters, whose URL lists all their IDs. */
export const MAX_LOANS_PER_LINK = 200

export const letterDraftingUrl = (loans: string[], kind: LetterKind): string =>
  `/notices?loans=${loans.slice(0, MAX_LOANS_PER_LINK).join(',')}&kind=${kind}`

/** Returns one link for each kind of letter, which drafts that letter for the given loans. */
export const letterDraftingActions = (loans: string[]): PageAction[] =>
  (Object.keys(KINDS) as LetterKind[]).map((kind) => ({
    key: kind,
    name: `起草${KINDS[kind].letter}`,
    to: letterDraftingUrl(loans, kind),
  }))

export const printLetters = (letters: LetterSummary[]): Promise<void> =>
  downloadResponseAsFile(
    '/api/notices/print',
    { numbers: letters.map((row) => row.number) },
    letters.length === 1 ? `${letters[0]!.number}.pdf` : `通知-${session.value!.today}.pdf`,
  )

const MARKS: Record<LetterSummary['state'], Pick<WorklistEntry, 'state' | 'tone'>> = {
  written: {},
  sent: { state: '待签收', tone: 'info' },
  refused: { state: '拒收', tone: 'bad' },
  returned: { state: '未能送达', tone: 'bad' },
  arrived: { state: '已送达', tone: 'ok' },
}

const describeLetterAge = ({ state, on }: LetterSummary) => {
  const days = daysBetween(on, session.value!.today)
  if (state === 'returned') return `${formatShortDate(on)}寄出`
  if (!days) return '今天'
  if (state === 'written') return `已等待 ${days} 天`
  return state === 'sent' ? `已寄出 ${days} 天` : formatShortDate(on)
}

export const letterToWorklistItem = (letter: LetterSummary): WorklistEntry => ({
  key: letter.number,
  title: letter.to + (letter.to_mark ?? ''),
  due: letter.due,
  when: describeLetterAge(letter),
  ...(letter.state === 'written'
    ? { state: letter.label }
    : { ...MARKS[letter.state], says: letter.label }),
})

export const letterStatusBadge = (letter: LetterSummary) => MARKS[letter.state]
