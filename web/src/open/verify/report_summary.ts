/**
 * Derives the facts that are shown to the user from a verification report, as
 * src/cli/verify/verify_report.c does.
 */
import type { Report, Result } from 'verify-core'
import { kinds } from 'virtual:verifier-texts'
import { dayInBeijing, isClosingBalance } from '../../common/recording-time'

/**
 * Returns the time by which the record provably existed, in Unix seconds. Courts sign whole
 * seconds, so one second is added if the result would otherwise be earlier than the time at which
 * the bank received the record (see verify_time_shown).
 */
export const provenTimeForDisplay = ({ entry, proven_time }: Report): number => {
  const recorded = entry ? Date.parse(entry.recorded_at) / 1000 : 0
  return proven_time! + (recorded > proven_time! && recorded < proven_time! + 1 ? 1 : 0)
}

/** Returns the recording delay in milliseconds, if it exceeds the limit for the record's kind. */
export const recordingDelayMsIfLate = ({ entry, times, disclosed }: Report): number | undefined => {
  const after = (kinds[entry?.kind ?? '']?.lateAfter ?? Infinity) * 1000
  // The delay of a closing balance, and of an event without a time, counts from the end of its day.
  const at = disclosed.occurred_at
  const isBalance = isClosingBalance(entry) && typeof at === 'string'
  const on = isBalance ? dayInBeijing(Date.parse(at)) : disclosed.occurred_on
  const ended = typeof on === 'string' ? Date.parse(`${on}T24:00:00+08:00`) : NaN
  const met = entry ? Date.parse(entry.recorded_at) + (times.lag_recorded_ms ?? NaN) : NaN
  const sinceEvent = (isBalance ? null : times.lag_occurred_ms) ?? (met - ended || 0)
  const lag = Math.max(times.lag_recorded_ms ?? 0, sinceEvent)
  return lag > after ? lag : undefined
}

/**
 * If the original file's electronic signature was already invalid when the file was recorded,
 * returns the description of that problem.
 */
export const describeBadPdfSignature = ({ disclosed }: Report): string | undefined => {
  const [result, detail] = [disclosed['signature.result'], disclosed['signature.detail']]
  if (result !== '有效但其后被改动' && result !== '无效') return undefined
  return typeof detail === 'string' ? detail : ''
}

/** Whether only the bank has signed. Undefined if the verification failed before it could tell. */
export const isReportSelfSigned = ({ self_signed, proven_time }: Report): boolean | undefined =>
  self_signed ? true : proven_time ? false : undefined

/** Whether a witness is all that the certificate lacks, after its comparison with the others. */
export const lacksOnlyWitness = (one: { result: Result; report: Report }): boolean =>
  one.result === 'incomplete' && !!one.report.self_signed?.lacks_only_witness
