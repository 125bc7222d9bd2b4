import { describeRefusals } from '../common/refusals'
import { queueAction, hasPendingAction, type UndoableRequest } from '../common/pending-actions'
import type { ApiSchemas } from './menu-counts'

/**
 * Submits suits to the court after the ten-second undo period, since a filing cannot be recalled.
 */
export const queueCourtSubmission = (
  body: ApiSchemas['HandIn'],
  undoInfo: Pick<UndoableRequest, 'name' | 'page' | 'before'>,
): void => {
  if (hasPendingAction(undoInfo.page) || !body.references.length) return
  queueAction({
    ...undoInfo,
    says: '提交法院',
    url: '/api/filings/site',
    body,
    refusalsIn: (answer: { refused: { reference: string; why: string }[] }) =>
      describeRefusals(answer.refused, '未提交'),
  })
}
