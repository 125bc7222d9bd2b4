import {
  undoneOrRefusedActions,
  queueAction,
  hasPendingAction,
  type UndoableRequest,
} from '../../common/pending-actions'
import { getDataOrThrow } from '../../common/client'
import { bank } from '../client'
import type { Schemas } from './labels'

/** A decision on a scan has a ten-second undo period, during which the user sees the next scan. */
type Paper = Schemas['RecognitionDetail']
export const LIST = '/robots/recognitions'
export const pageOf = (paper: { id: number }): string => `${LIST}/${paper.id}`

export const queueDecision = (
  paper: Paper,
  says: string,
  verb: 'confirm' | 'drop',
  body: object,
): void => {
  const { id, state, record } = paper
  const act: UndoableRequest = {
    says,
    name: `${paper.label}，合同 ${paper.contract_no}`,
    page: pageOf(paper),
    url: `/api/recognitions/${verb}`,
    body: { id, ...body },
    isPersonal: verb === 'confirm',
    before: { url: `/api/recognitions/${id}`, says: { state, record } },
  }
  queueAction(act)
}

/** The user's input for a decision that was undone or refused. */
export const previousInput = (
  paper: Paper,
): { fields?: Record<string, string>; reason?: string } => {
  const act = undoneOrRefusedActions.get(pageOf(paper))
  return act?.before.says.record === paper.record && act.isPersonal ? act.body : {}
}

/** Returns the page of the next open scan, skipping those whose decision has not been sent yet. */
export const nextPage = async (): Promise<string> => {
  const list = await getDataOrThrow(bank.GET('/api/recognitions')).catch(() => undefined)
  const next = list?.recognitions.find(
    (one) => one.state === 'open' && !hasPendingAction(pageOf(one)),
  )
  return next ? pageOf(next) : LIST
}
