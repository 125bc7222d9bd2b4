import { reactive } from 'vue'
import type { EvidenceRecordingDates } from '../common/recording-time'

/**
 * The result of verifying an item of evidence on this phone, with the dates from its certificate.
 */
export interface EvidenceCheckResult {
  isUnaltered: boolean
  recordingDates?: EvidenceRecordingDates
}

/** The results of the evidence checks made so far. They are held in memory only. */
const results = reactive(new Map<string, EvidenceCheckResult>())

export const getEvidenceCheckResult = (
  suitReference: string,
  evidenceNumber: number,
): EvidenceCheckResult | undefined => results.get(`${suitReference}/${evidenceNumber}`)
export const storeEvidenceCheckResult = (
  suitReference: string,
  evidenceNumber: number,
  checked: EvidenceCheckResult,
): void => {
  results.set(`${suitReference}/${evidenceNumber}`, checked)
}
