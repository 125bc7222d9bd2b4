/** The records of a loan, and their verification on this phone. */
import { reactive } from 'vue'
import type { Report } from 'verify-core'
import { getDataOrThrow } from '../common/client'
import { recordingDatesFromReport, recordingDelayBadge } from '../common/recording-time'
import type { Tone } from '../common/StatusBadge.vue'
import { phone } from './client'
import { fetchFile, loadVerifier } from './verify-evidence'

export const KEPT_KIND = 'party.sealed'
export const fetchLoanRecords = (loanId: string) =>
  getDataOrThrow(phone.GET('/phone/api/loans/{id}/records', { params: { path: { id: loanId } } }))
export const recordUrl = (loanId: string, recordId: string) =>
  `/phone/api/loans/${encodeURIComponent(loanId)}/records/${encodeURIComponent(recordId)}`
export const disclosedFileNumbers = (report: Report): string[] =>
  Object.keys(report.disclosed).flatMap((name) => /^file\/(\d+)$/.exec(name)?.[1] ?? [])

interface RecordCheckBadge {
  result: Report['result'] | 'self_signed'
  tone: Tone
  label: string
}
/** The verification results by evidence number. They last until the page is closed. */
export const verdicts = reactive(new Map<string, RecordCheckBadge>())

export const hasPassed = (badge?: RecordCheckBadge): boolean =>
  badge?.result === 'valid' || badge?.result === 'self_signed'

const recordCheckBadge = (report: Report, recordId: string): RecordCheckBadge => {
  const result = report.entry?.id === recordId ? report.result : 'invalid'
  if (result === 'invalid') return { result, tone: 'bad', label: '和存证时不一样' }
  if (report.self_signed?.lacks_only_witness)
    return { result: 'self_signed', tone: 'wait', label: '和银行自己的记录一样' }
  if (result === 'incomplete') return { result, tone: 'warn', label: '现在还不能完成核对' }
  const isPrompt =
    report.entry?.kind === KEPT_KIND ||
    recordingDelayBadge(recordingDatesFromReport(report)).tone === 'ok'
  return isPrompt
    ? { result, tone: 'ok', label: '存证以后没有改过' }
    : { result, tone: 'warn', label: '存证以后没有改过，以前不能证明' }
}

export const createRecordVerifier = async (loanId: string) => {
  const [policy, verifier] = await Promise.all([fetchFile('/open/api/policy'), loadVerifier()])
  const policyBytes = await policy.arrayBuffer()
  const check = async (record: string): Promise<Report> => {
    const url = recordUrl(loanId, record)
    const certificate = await (await fetchFile(`${url}/certificate`)).arrayBuffer()
    let report = verifier.verify(certificate, policyBytes)
    const files = disclosedFileNumbers(report).map(async (n) =>
      verifier.hash(await fetchFile(`${url}/files/${n}`)),
    )
    if (files.length) report = verifier.verify(certificate, policyBytes, await Promise.all(files))
    verdicts.set(record, recordCheckBadge(report, record))
    return report
  }
  return { check, fingerprint: (await verifier.hash(policy)).sha256 }
}
