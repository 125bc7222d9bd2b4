import { queueAction, hasPendingAction, type UndoableRequest } from '../common/pending-actions'
import type { Schemas } from './today'

/**
 * Submits suits to the court after the ten-second undo period, since a filing cannot be recalled.
 */
export const queueSubmission = (
  body: Schemas['HandIn'],
  about: Pick<UndoableRequest, 'name' | 'page' | 'before'>,
): void => {
  if (hasPendingAction(about.page) || !body.references.length) return
  queueAction({
    ...about,
    says: '提交法院',
    url: '/api/filings/site',
    body,
    refusalsIn: (answer: { refused: { reference: string; why: string }[] }) =>
      answer.refused.map((one) => `${one.reference} 未提交：${one.why}`),
  })
}
