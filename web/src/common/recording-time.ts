/**
 * The texts that describe how promptly evidence was recorded. src/litigation/fixing.c has the same
 * texts for court documents and reports, and tests/vectors/fixing.jsonl tests both. The texts cover
 * timing only. Whether a file matches the recorded one is reported separately.
 */
import type { Report } from 'verify-core'
import { daysBetween, longDate, monthDay } from './format'

/**
 * The dates of an event (`happened`) and of its recording (`fixed`), in Beijing time. `happened` is
 * absent if the certificate does not disclose it.
 */
export interface EvidenceRecordingDates {
  happened?: string
  fixed?: string
  /** `fixed` is only the bank's own statement. */
  is_self_signed?: boolean
  /** The record, or one of a document's source records, was imported from sheets or scans. */
  is_imported?: boolean
  /** A day's closing balance is on time until the end of the next day. */
  is_closing_balance?: boolean
  /** The document binds the scans of one paper, which `basis` summarises. */
  is_bound?: boolean
  /** Of a binding: the day by which its scans were recorded. Without `basis`, they are missing. */
  scans_fixed?: string
  /**
   * Set only for a document that the bank generated for a lawsuit from earlier records. It
   * summarises those source records, including their longest recording delay.
   */
  basis?: {
    since?: string
    records: number
    at_once: number
    next_day?: number
    days: number
    checked: boolean
  }
}

export const SELF_SIGNED_LABEL = '本行自行存证，未经第三方见证'

/** Whether all of these records are published, in a log that courts have joined. */
export const isOnChain = (records: { fixing?: { is_self_signed?: boolean } | null }[]): boolean =>
  records.length > 0 && records.every(({ fixing }) => fixing && !fixing.is_self_signed)

/** A delay of up to this many days is normal, because of nightly batches and weekends. */
const LATE_DAYS = 3
const IMPORT_SOURCE_SYSTEM = '台账导入'
const UNPROVED = '；无法证明存证前是否改动。'

const lacksCheckedBasis = ({ basis }: EvidenceRecordingDates): boolean =>
  !!basis && !(basis.checked && basis.records > 0)

/**
 * Returns the days from an event to the recording of its evidence, or a negative number if unknown.
 * For a document generated for a lawsuit, returns the longest delay among its source records.
 */
export const recordingDelayDays = (dates: EvidenceRecordingDates): number => {
  if (!dates.fixed || lacksCheckedBasis(dates)) return -1
  const mayBeUndated = dates.is_imported && dates.basis?.days === 0
  if (dates.basis) return mayBeUndated ? -1 : dates.basis.days
  const days = dates.happened ? daysBetween(dates.happened, dates.fixed) : -1
  return dates.is_closing_balance && days === 1 ? 0 : days
}
/** Whether the document did not exist before the suit. Bound scans show a paper that did. */
export const isMadeForSuit = (dates?: EvidenceRecordingDates): boolean =>
  !!dates?.basis && !dates.is_bound
/** Whether the evidence was recorded unusually late. */
export const isRecordedLate = (dates: EvidenceRecordingDates): boolean =>
  recordingDelayDays(dates) > LATE_DAYS

const recordingDelayLabel = (dates: EvidenceRecordingDates, delayDays: number): string => {
  if (!dates.fixed) return '未存证'
  if (lacksCheckedBasis(dates)) return '原始记录未核对'
  if (dates.is_imported) return dates.basis ? '含导入的记录' : '事后导入'
  if (dates.is_self_signed && delayDays === 0) return '自行存证'
  if (dates.basis && delayDays !== 0) return '原始记录存在延迟存证'
  if (dates.basis) return dates.basis.next_day ? '原始记录按时存证' : '原始记录当日存证'
  if (!dates.happened) return '发生时间未载明'
  if (delayDays < 0) return '发生日期存疑'
  if (delayDays === 0) return dates.happened === dates.fixed ? '当日存证' : '次日存证'
  return dates.scans_fixed ? '合订本未附扫描件' : `延迟 ${delayDays} 天存证`
}

/**
 * Returns a short badge that states how late the evidence was recorded. It is green only if the
 * evidence was witnessed on the day of the event.
 */
export const recordingDelayBadge = (
  dates: EvidenceRecordingDates,
): { tone: 'ok' | 'wait' | 'warn'; short: string } => {
  const days = recordingDelayDays(dates)
  const lacksDay = days < 0 && dates.fixed && !dates.basis
  const isPrompt = days === 0 && !dates.is_self_signed
  const isDoubtful = lacksDay || isRecordedLate(dates) || (dates.is_imported && dates.fixed)
  const tone = isDoubtful ? 'warn' : isPrompt ? 'ok' : 'wait'
  return { tone, short: recordingDelayLabel(dates, days) }
}

const describeSourceRecordDelay = (dates: EvidenceRecordingDates, delayDays: number): string => {
  const { basis } = dates
  if (!basis || lacksCheckedBasis(dates)) return '所依据的原始记录未核对。'
  if (dates.is_imported) return `所依据的 ${basis.records} 条记录含事后导入的记录${UNPROVED}`
  const all = `所依据的 ${basis.records} 条原始记录`
  if (delayDays === 0 && basis.next_day)
    return `${all}均按时存证，其中 ${basis.next_day} 条日终余额于次日存证。`
  if (delayDays === 0) return `${all}均于发生当日存证。`
  const late = basis.records - basis.at_once
  return `${all}中，${late} 条延迟存证，最长延迟 ${delayDays} 天；无法证明存证前是否改动。`
}

const describeDates = (dates: EvidenceRecordingDates): string => {
  if (!dates.fixed) return '该材料未存证，其形成时间和是否改动需以其他方式证明。'
  const days = recordingDelayDays(dates)
  if (dates.basis) {
    const made =
      dates.is_bound && dates.happened
        ? `${longDate(dates.happened)}形成，${longDate(dates.fixed)}合订并`
        : `为起诉制作，${longDate(dates.fixed)}`
    return `${made}存证。${describeSourceRecordDelay(dates, days)}`
  }
  if (!dates.happened) return `发生时间未载明。${longDate(dates.fixed)}存证${UNPROVED}`
  if (days < 0) return `所载发生日期晚于存证日期。${longDate(dates.fixed)}存证${UNPROVED}`
  if (dates.happened === dates.fixed) return `${longDate(dates.happened)}形成，当日存证。`
  if (days === 0) return `${longDate(dates.happened)}的日终余额，于次日按时存证。`
  if (dates.scans_fixed)
    return (
      `${longDate(dates.happened)}形成，扫描件于${longDate(dates.scans_fixed)}存证，` +
      `合订本于${longDate(dates.fixed)}存证；未附扫描件，无法证明合订前是否改动。`
    )
  const isSameYear = dates.happened.slice(0, 4) === dates.fixed.slice(0, 4)
  const day = isSameYear ? monthDay(dates.fixed) : longDate(dates.fixed)
  return `${longDate(dates.happened)}形成，延迟 ${days} 天，于${day}存证${UNPROVED}`
}

/**
 * Returns the sentence that says when the evidence arose and how much later it was recorded.
 * Clerks, judges and borrowers all see this sentence, on screen and in print.
 */
export const describeRecordingDelay = (dates: EvidenceRecordingDates): string =>
  describeDates(dates) + (dates.is_self_signed ? `${SELF_SIGNED_LABEL}。` : '')

export const dayInBeijing = (ms: number): string | undefined => {
  const day = new Date(ms + 8 * 3600_000)
  return day.getUTCFullYear() <= 9999 ? day.toISOString().slice(0, 10) : undefined
}

/** Today's date in Beijing by this device's clock, for pages that have no session. */
export const todayInBeijing = (): string => dayInBeijing(Date.now())!

export const isClosingBalance = (entry: Report['entry']) => entry?.kind === 'loan.balance'

/** Whether an exhibit only joins the scans of one paper, which is older than the suit. */
export const isBindingOfScans = ({ entry, disclosed }: Pick<Report, 'entry' | 'disclosed'>) =>
  entry?.kind === 'case.exhibit' && disclosed.title === '扫描件合订本'

/**
 * Reads the event date and the recording date from a verified certificate. If the certificate is
 * for a document generated for a lawsuit, that document's source records are marked as not checked.
 */
export const recordingDatesFromReport = ({
  entry,
  disclosed,
  proven_time,
}: Report): EvidenceRecordingDates => {
  const fixed = proven_time ? dayInBeijing(proven_time * 1000) : undefined
  if (isBindingOfScans({ entry, disclosed })) return { fixed }
  if (entry?.kind === 'case.exhibit')
    return { fixed, basis: { records: 0, at_once: 0, days: 0, checked: false } }
  const { occurred_at: at, occurred_on: on } = disclosed
  const is_imported = disclosed.source_system === IMPORT_SOURCE_SYSTEM || undefined
  const dates = { fixed, is_imported, is_closing_balance: isClosingBalance(entry) || undefined }
  if (typeof at === 'string') return { ...dates, happened: dayInBeijing(Date.parse(at)) }
  const isDay = typeof on === 'string' && /^\d{4}-\d\d-\d\d$/.test(on) && !isNaN(Date.parse(on))
  return { ...dates, happened: isDay ? on : undefined }
}

/** Returns the date range, including today, that all evidence timelines in a list share. */
export const timelineDateRange = (
  list: (EvidenceRecordingDates | undefined)[],
  today: string,
): { from: string; to: string } => {
  const days = list.flatMap((e) => [e?.happened, e?.fixed, e?.basis?.since])
  const known = [today, ...days.filter((day) => day !== undefined)].sort()
  return { from: known[0]!, to: known[known.length - 1]! }
}
