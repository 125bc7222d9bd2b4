import type { components } from '../../api/court'
import {
  undoneOrRefusedActions,
  queueAction,
  hasPendingAction as isPageHeld,
  refused,
  sendAttemptCount,
  type UndoableRequest,
} from '../../common/pending-actions'
import { getDataOrThrow } from '../../common/client'
import { court } from '../client'
import { filingPath } from './queue'

/**
 * The actions on a filing. Most have a ten-second undo period (common/pending-actions.ts). Those
 * with a document are sent at once, because a browser cannot finish an upload after its page is
 * closed.
 */
type Schemas = components['schemas']
interface FilingKey {
  organisation: string
  reference: string
}
/** A filing at the version that the user saw, with the defendants' display name. */
export interface FilingAtVersion extends FilingKey {
  version: number
  name: string
}
export type FilingActionRequest = Omit<Schemas['FilingAct'], 'version'>
export type Correction = Omit<Schemas['Correction'], 'version'>
export type RulingOrNoticeAction =
  'refuse' | 'withdraw' | 'deem-withdrawn' | 'grant' | 'dismiss' | 'notice'

export const isPending = (filing: FilingKey): boolean => isPageHeld(filingPath(filing))
const decided = new Set<string>()
/** Whether the user has decided this filing in this tab. The server's list may not show it yet. */
export const isDecided = (filing: FilingKey): boolean =>
  decided.has(filingPath(filing)) && !undoneOrRefusedActions.has(filingPath(filing))

const actionOf = (
  filing: FilingAtVersion,
  says: string,
  verb: string,
  body: object,
): UndoableRequest => {
  const { name, version } = filing
  const page = filingPath(filing)
  const before = { url: `/api${page}`, says: { version } }
  return { says, name, page, url: `/api${page}/${verb}`, body: { ...body, version }, before }
}
export const queueFilingAction = (
  filing: FilingAtVersion,
  says: string,
  order: FilingActionRequest,
): void => {
  decided.add(filingPath(filing))
  queueAction(actionOf(filing, says, 'acts', order))
}
export const queueCorrection = (
  filing: FilingAtVersion,
  says: string,
  correction: Correction,
): void => queueAction({ ...actionOf(filing, says, 'corrections', correction), isPersonal: true })
/** The user's input for a correction that was undone or refused. */
export const previousCorrectionInput = (filing: FilingKey): Partial<Correction> => {
  const act = undoneOrRefusedActions.get(filingPath(filing))
  return act?.url.endsWith('/corrections') ? act.body : {}
}

const postPaper = (
  filing: FilingAtVersion,
  act: RulingOrNoticeAction,
  text: string,
  paper: File,
) => {
  const { organisation, reference, version } = filing
  const query = { organisation, reference, version, text }
  const body = {
    headers: { 'Content-Type': 'application/pdf' },
    body: '',
    bodySerializer: () => paper,
  }
  return act === 'notice'
    ? court.POST('/api/notices', { params: { query }, ...body })
    : court.POST('/api/rulings', { params: { query: { ...query, act } }, ...body })
}

/**
 * Sends a ruling or notice with its PDF. Returns false if the server refuses; the list of pending
 * actions then shows the reason.
 */
export const sendPaper = async (
  filing: FilingAtVersion,
  { act, name: says }: { act: RulingOrNoticeAction; name: string },
  text: string,
  paper: File,
): Promise<boolean> => {
  try {
    await getDataOrThrow(postPaper(filing, act, text, paper))
    return true
  } catch (refusal) {
    const why = (refusal as Error).message
    refused.push({ request: { says, name: filing.name, page: filingPath(filing) }, why })
    return false
  } finally {
    sendAttemptCount.value++
  }
}
