/**
 * The one wording of how soon evidence was fixed. src/litigation/fixing.c has the same for papers and
 * reports; tests/vectors/fixing.jsonl holds both to it. The words speak of time alone: whether a file
 * is the one that was fixed is said beside them.
 */
import type { Report } from 'verify-core'
import { daysBetween, longDate, monthDay } from './format'

/** Days are those of Beijing. `happened` is absent where the certificate withholds it. */
export interface Fixed {
  happened?: string
  fixed?: string
  /** Of a paper made for the suit: the records beneath it, and the longest wait of one. */
  basis?: { since?: string; records: number; at_once: number; days: number; checked: boolean }
}

/** Up to here a night's batch or a weekend explains it. */
const LATE_DAYS = 3
const UNPROVED = '；无法证明存证前是否改动。'

/** From the event to its fixing; of a paper, the most of its records. Below 0: not known. */
export const fixedDays = (e: Fixed): number => {
  if (!e.fixed) return -1
  if (e.basis) return e.basis.checked && e.basis.records > 0 ? e.basis.days : -1
  return e.happened ? daysBetween(e.happened, e.fixed) : -1
}
/** 固定得很晚. */
export const isLate = (e: Fixed): boolean => fixedDays(e) > LATE_DAYS

const shortOf = (e: Fixed, days: number): string => {
  if (!e.fixed) return '未存证'
  if (e.basis)
    return days < 0 ? '原始记录未核对' : days === 0 ? '原始记录当日存证' : '原始记录存在延迟存证'
  if (!e.happened) return '发生时间未载明'
  return days < 0 ? '发生日期存疑' : days === 0 ? '当日存证' : `延迟 ${days} 天存证`
}

/** Short, for a column. Green stands only where both days are known and the same. */
export const fixedWords = (e: Fixed): { tone: 'ok' | 'wait' | 'warn'; short: string } => {
  const days = fixedDays(e)
  const lacksDay = days < 0 && e.fixed && !e.basis
  const tone = days === 0 ? 'ok' : lacksDay || isLate(e) ? 'warn' : 'wait'
  return { tone, short: shortOf(e, days) }
}

const basisSentence = (basis: NonNullable<Fixed['basis']>, days: number): string => {
  if (days < 0) return '所依据的原始记录未核对。'
  const all = `所依据的 ${basis.records} 条原始记录`
  if (days === 0) return `${all}均于发生当日存证。`
  const late = basis.records - basis.at_once
  return `${all}中，${late} 条延迟存证，最长延迟 ${days} 天；无法证明存证前是否改动。`
}

/** The whole sentence, the same for clerk, judge, borrower and on paper. */
export const fixedSentence = (e: Fixed): string => {
  if (!e.fixed) return '该材料未存证，其形成时间和是否改动需以其他方式证明。'
  const days = fixedDays(e)
  if (e.basis) return `为起诉制作，${longDate(e.fixed)}存证。${basisSentence(e.basis, days)}`
  if (!e.happened) return `发生时间未载明。${longDate(e.fixed)}存证${UNPROVED}`
  if (days < 0) return `所载发生日期晚于存证日期。${longDate(e.fixed)}存证${UNPROVED}`
  if (days === 0) return `${longDate(e.happened)}形成，当日存证。`
  const isSameYear = e.happened.slice(0, 4) === e.fixed.slice(0, 4)
  const day = isSameYear ? monthDay(e.fixed) : longDate(e.fixed)
  return `${longDate(e.happened)}形成，延迟 ${days} 天，于${day}存证${UNPROVED}`
}

const dayInBeijing = (ms: number): string | undefined => {
  const day = new Date(ms + 8 * 3600_000)
  return day.getUTCFullYear() <= 9999 ? day.toISOString().slice(0, 10) : undefined
}

/** By this device's clock, for pages that have no session. */
export const today = (): string => dayInBeijing(Date.now())!

/** Of one certificate by itself: the records beneath a paper made for the suit are not checked. */
export const fixedOf = ({ entry, disclosed, proven_time }: Report): Fixed => {
  const fixed = proven_time ? dayInBeijing(proven_time * 1000) : undefined
  if (entry?.kind === 'case.exhibit')
    return { fixed, basis: { records: 0, at_once: 0, days: 0, checked: false } }
  const { occurred_at: at, occurred_on: on } = disclosed
  if (typeof at === 'string') return { fixed, happened: dayInBeijing(Date.parse(at)) }
  const isDay = typeof on === 'string' && /^\d{4}-\d\d-\d\d$/.test(on) && !isNaN(Date.parse(on))
  return { fixed, happened: isDay ? on : undefined }
}

/** The ends of the lines of a list (Since.vue): its first day, and today. */
export const axisOf = (
  list: (Fixed | undefined)[],
  today: string,
): { from: string; to: string } => {
  const days = list.flatMap((e) => [e?.happened, e?.fixed, e?.basis?.since])
  const known = [today, ...days.filter((day) => day !== undefined)].sort()
  return { from: known[0]!, to: known[known.length - 1]! }
}
