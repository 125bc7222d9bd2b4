import { queueAction, hasPendingAction, type UndoableRequest } from '../../common/pending-actions'
import { getDataOrThrow } from '../../common/client'
import { bank } from '../api-client'
import type { ApiSchemas } from './labels'

/** A scanned document with the fields that OCR read from it. */
type ScanWithOcrResults = ApiSchemas['RecognitionDetail']
export const LIST = '/robots/recognitions'
export const scanReviewPath = (scan: { id: number }): string => `${LIST}/${scan.id}`

/**
 * Confirms or discards a scan after a ten-second undo period, while the user sees the next scan.
 */
export const queueScanDecision = (
  scan: ScanWithOcrResults,
  actionLabel: string,
  verb: 'confirm' | 'drop',
  body: object,
): void => {
  const { id, state, record } = scan
  const request: UndoableRequest = {
    says: actionLabel,
    name: `${scan.label}，合同 ${scan.contract_no}`,
    page: scanReviewPath(scan),
    url: `/api/recognitions/${verb}`,
    body: { id, ...body },
    isPersonal: verb === 'confirm',
    before: { url: `/api/recognitions/${id}`, says: { state, record } },
  }
  queueAction(request)
}

/**
 * Returns the path of the next scan to confirm, or of the scan list if none is left. Scans that
 * were decided but are still in their undo period are skipped.
 */
export const fetchNextScanReviewPath = async (): Promise<string> => {
  const list = await getDataOrThrow(bank.GET('/api/recognitions')).catch(() => undefined)
  const next = list?.recognitions.find(
    (one) => one.state === 'open' && !hasPendingAction(scanReviewPath(one)),
  )
  return next ? scanReviewPath(next) : LIST
}
