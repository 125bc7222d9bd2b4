import type { components } from '../../api/court'
import {
  pendingActions,
  queueAction,
  refused,
  sendAttemptCount,
} from '../../common/pending-actions'
import { postForm } from '../../common/client'
import { hasPermission } from '../../common/session'
import { abbreviatePartyNames, filingPagePath } from '../filings/review-queue'

/**
 * This module sends the user's actions on a case to the server. An action can be undone for ten
 * seconds, unless it uploads a document.
 */
type ApiSchemas = components['schemas']
export type CourtCase = ApiSchemas['Case']
export type CaseKeyAndVersion = Pick<
  CourtCase,
  'organisation' | 'reference' | 'defendants' | 'version'
>
export type CaseMotion = ApiSchemas['CaseRequest']
export type MediatedSettlement = ApiSchemas['CaseSettlement']
export type DocketStep = { code: string } & Record<string, string | number | boolean>

/**
 * Whether the user may take this action in this case. Staff of the higher court can only read a
 * lower court's case, whatever their permissions.
 */
export const mayActInCase = (courtCase: { is_above?: boolean }, permission: string): boolean =>
  hasPermission(permission) && !courtCase.is_above

export const casePagePath = (courtCase: { organisation: string; reference: string }): string =>
  filingPagePath(courtCase).replace('/filings/', '/cases/')
export const caseDocumentUrl = (
  courtCase: { organisation: string; reference: string },
  sm3Hash: string,
): string => `/api${filingPagePath(courtCase)}/files/${sm3Hash}`

interface DocketAttachment {
  name: string
  sm3: string
  slot?: string
}
const REPORT: DocketAttachment = { name: '证据核验报告', sm3: 'report.pdf' }
/**
 * Returns the documents attached to a docket entry. The first entry also gets the filing receipt.
 * An attached evidence verification report is replaced by its PDF version.
 */
export const docketEntryAttachments = (
  entry: { files?: DocketAttachment[] },
  isFirstEntry: boolean,
): DocketAttachment[] => [
  ...(isFirstEntry ? [{ name: '收件回执', sm3: 'receipt.pdf' }] : []),
  ...(entry.files ?? []).map((file) => (file.slot === 'report' ? REPORT : file)),
]

const buildUndoableCaseRequest = (
  courtCase: CaseKeyAndVersion,
  actionLabel: string,
  url: string,
  body: object,
) => ({
  says: actionLabel,
  name: abbreviatePartyNames(courtCase.defendants),
  page: casePagePath(courtCase),
  url,
  body,
  before: { url: `/api${casePagePath(courtCase)}`, says: { version: courtCase.version } },
})
/**
 * Queues a docket step, which is sent after the undo period. The request carries no version number
 * of the case, so several steps can be pending at once. The server rejects duplicates.
 */
export const queueDocketStep = (
  courtCase: CaseKeyAndVersion,
  actionLabel: string,
  step: DocketStep,
): void =>
  queueAction({
    ...buildUndoableCaseRequest(
      courtCase,
      actionLabel,
      `/api${casePagePath(courtCase)}/docket`,
      step,
    ),
    isPersonal: !!step.text,
  })
export const queuePartyDomicileStep = (
  courtCase: CaseKeyAndVersion,
  party: number | string,
  domicile: string,
): void => queueDocketStep(courtCase, '登记住所', { code: 'domicile', party, result: domicile })

export const motionActionsUrl = (courtCase: CourtCase, { reference }: CaseMotion): string =>
  `/api${filingPagePath({ ...courtCase, reference })}/acts`
export const queueMotionRegistration = (courtCase: CourtCase, request: CaseMotion): void =>
  queueAction(
    buildUndoableCaseRequest(
      courtCase,
      `登记${request.kind_label}`,
      motionActionsUrl(courtCase, request),
      {
        act: 'register',
        version: request.version,
      },
    ),
  )
export const isMotionRegistrationPending = (courtCase: CourtCase, request: CaseMotion): boolean =>
  pendingActions.some(({ request: act }) => act.url === motionActionsUrl(courtCase, request))
/** Whether a matching docket step of this case is still in its undo period, waiting to be sent. */
export const isDocketStepPending = (courtCase: CaseKeyAndVersion, step: DocketStep): boolean =>
  pendingActions.some(
    ({ request: act }) =>
      act.page === casePagePath(courtCase) &&
      Object.entries(step).every(
        ([name, value]) => `${(act.body as DocketStep)[name]}` === `${value}`,
      ),
  )

/**
 * Sends a docket step with its document at once. Returns false if the server refuses; the list of
 * pending actions then shows the reason.
 */
export const sendDocketStepWithFile = async (
  courtCase: CaseKeyAndVersion,
  actionLabel: string,
  step: DocketStep,
  attachment: File,
) => {
  const form = new FormData()
  form.append('event', JSON.stringify(step))
  form.append('paper/1', attachment)
  try {
    await postForm(`/api/with-files${casePagePath(courtCase)}/docket`, form)
    return true
  } catch (refusal) {
    refused.push({
      request: buildUndoableCaseRequest(courtCase, actionLabel, '', {}),
      why: (refusal as Error).message,
    })
    return false
  } finally {
    sendAttemptCount.value++
  }
}
