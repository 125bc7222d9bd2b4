import type { components } from '../../api/court'
import {
  pendingActions,
  queueAction,
  refused,
  sendAttemptCount,
} from '../../common/pending-actions'
import { postForm } from '../../common/client'
import { hasPermission } from '../../common/session'
import { nameOf, filingPath } from '../filings/queue'

/**
 * The actions of a case's page. Each has a ten-second undo period, unless it includes a document.
 */
type Schemas = components['schemas']
export type Case = Schemas['Case']
export type CaseAtVersion = Pick<Case, 'organisation' | 'reference' | 'defendants' | 'version'>
export type CaseRequest = Schemas['CaseRequest']
export type Settlement = Schemas['CaseSettlement']
export type Step = { code: string } & Record<string, string | number>

/**
 * Whether the user may take this action in this case. Staff of the higher court can only read a
 * lower court's case, whatever their permissions.
 */
export const mayActInCase = (one: { is_above?: boolean }, act: string): boolean =>
  hasPermission(act) && !one.is_above

export const casePagePath = (one: { organisation: string; reference: string }): string =>
  filingPath(one).replace('/filings/', '/cases/')
export const casePaperUrl = (
  one: { organisation: string; reference: string },
  sm3: string,
): string => `/api${filingPath(one)}/files/${sm3}`

interface EntryFile {
  name: string
  sm3: string
  slot?: string
}
const REPORT: EntryFile = { name: '证据核验报告', sm3: 'report.pdf' }
/**
 * The documents of a docket entry. The first entry also has the receipt. A report opens as a PDF.
 */
export const papersOf = (entry: { files?: EntryFile[] }, isFirst: boolean): EntryFile[] => [
  ...(isFirst ? [{ name: '收件回执', sm3: 'receipt.pdf' }] : []),
  ...(entry.files ?? []).map((file) => (file.slot === 'report' ? REPORT : file)),
]

const actOn = (one: CaseAtVersion, says: string, url: string, body: object) => ({
  says,
  name: nameOf(one.defendants),
  page: casePagePath(one),
  url,
  body,
  before: { url: `/api${casePagePath(one)}`, says: { version: one.version } },
})
/**
 * Queues a docket step for sending after the undo period. The request names no case version, so
 * several steps can be pending; the server rejects duplicates.
 */
export const queueStep = (one: CaseAtVersion, says: string, step: Step): void =>
  queueAction({
    ...actOn(one, says, `/api${casePagePath(one)}/docket`, step),
    isPersonal: !!step.text,
  })
export const queueDomicile = (one: CaseAtVersion, party: number | string, result: string): void =>
  queueStep(one, '登记住所', { code: 'domicile', party, result })

export const actionsAt = (one: Case, { reference }: CaseRequest): string =>
  `/api${filingPath({ ...one, reference })}/acts`
export const queueRegistration = (one: Case, request: CaseRequest): void =>
  queueAction(
    actOn(one, `登记${request.kind_label}`, actionsAt(one, request), {
      act: 'register',
      version: request.version,
    }),
  )
export const isRegistrationPending = (one: Case, request: CaseRequest): boolean =>
  pendingActions.some(({ request: act }) => act.url === actionsAt(one, request))
/** Whether a step with these fields is waiting to be sent. */
export const isStepPending = (one: CaseAtVersion, step: Step): boolean =>
  pendingActions.some(
    ({ request: act }) =>
      act.page === casePagePath(one) &&
      Object.entries(step).every(([name, value]) => `${(act.body as Step)[name]}` === `${value}`),
  )

/**
 * Sends a docket step with its document at once. Returns false if the server refuses; the list of
 * pending actions then shows the reason.
 */
export const sendStep = async (one: CaseAtVersion, says: string, step: Step, paper: File) => {
  const form = new FormData()
  form.append('event', JSON.stringify(step))
  form.append('paper/1', paper)
  try {
    await postForm(`/api/with-files${casePagePath(one)}/docket`, form)
    return true
  } catch (refusal) {
    refused.push({ request: actOn(one, says, '', {}), why: (refusal as Error).message })
    return false
  } finally {
    sendAttemptCount.value++
  }
}
