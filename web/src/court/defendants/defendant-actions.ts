import type { components } from '../../api/court'
import { pendingActions, queueAction } from '../../common/pending-actions'
import { getDataOrThrow } from '../../common/client'
import { casePagePath } from '../cases/case-actions'
import { court } from '../client'
import { abbreviatePartyNames } from '../filings/review-queue'

/** The API calls and actions for a case's defendants. */
type ApiSchemas = components['schemas']
export type CaseDefendants = ApiSchemas['Defendants']
export type Defendant = ApiSchemas['Defendant']
export type DefendantActionRequest = ApiSchemas['DefendantOrder']
export type Repayment = ApiSchemas['Repayment']
export interface CaseKey {
  organisation: string
  reference: string
}
interface DefendantIdentity {
  place: number
  name: string
}

export const loadDefendants = (caseKey: CaseKey): Promise<CaseDefendants> =>
  getDataOrThrow(
    court.GET('/api/cases/{organisation}/{reference}/defendants', { params: { path: caseKey } }),
  )

export const defendantsPagePath = (courtCase: CaseKey): string =>
  `${casePagePath(courtCase)}/defendants`
export const defendantActionsUrl = (
  courtCase: CaseKey,
  defendant: Pick<DefendantIdentity, 'place'>,
): string => `/api${defendantsPagePath(courtCase)}/${defendant.place}`
export const defendantDocumentUrl = (
  courtCase: CaseKey,
  defendant: Pick<DefendantIdentity, 'place'>,
  documentNumber: number,
  part?: string,
): string =>
  `${defendantActionsUrl(courtCase, defendant)}/file?paper=${documentNumber}` +
  (part ? `&part=${part}` : '')

/** Sends an action on a defendant after ten seconds, unless the user undoes it. */
export const queueDefendantAction = (
  courtCase: CaseKey & { changes: number },
  defendant: DefendantIdentity,
  actionLabel: string,
  body: DefendantActionRequest,
): void =>
  queueAction({
    says: actionLabel,
    name: defendant.name,
    page: defendantsPagePath(courtCase),
    url: defendantActionsUrl(courtCase, defendant),
    body,
    isPersonal: !!body.text,
    before: { url: `/api${defendantsPagePath(courtCase)}`, says: { changes: courtCase.changes } },
  })

/** Whether a matching action on this defendant is still in its undo period, waiting to be sent. */
export const isDefendantActionPending = (
  courtCase: CaseKey,
  defendant: DefendantIdentity,
  action: DefendantActionRequest,
): boolean =>
  pendingActions.some(
    ({ request: act }) =>
      act.url === defendantActionsUrl(courtCase, defendant) &&
      Object.entries(action).every(
        ([name, value]) => (act.body as Record<string, unknown>)[name] === value,
      ),
  )

/** Forwards these documents of a case together, after the ten-second undo period. */
export const queueDocumentForwarding = (
  courtCase: CaseDefendants,
  documents: ApiSchemas['ForwardOrder']['papers'],
): void =>
  queueAction({
    says: `转送 ${documents.length} 份材料`,
    name: abbreviatePartyNames(courtCase.defendants),
    page: defendantsPagePath(courtCase),
    url: `/api${casePagePath(courtCase)}/forwards`,
    body: { papers: documents },
    refusalsIn: (done: ApiSchemas['ForwardDone']) =>
      done.refusals.map(({ place, paper, why }) => {
        const defendant = courtCase.parties.find((party) => party.place === place)
        const documentLabel = defendant?.papers.find((p) => p.number === paper)?.label
        return `${defendant?.label}的${documentLabel}：${why}`
      }),
    before: { url: `/api${defendantsPagePath(courtCase)}`, says: { changes: courtCase.changes } },
  })
