import type { components } from '../../api/court'
import { pendingActions, queueAction } from '../../common/pending-actions'
import { getDataOrThrow } from '../../common/client'
import { casePagePath } from '../cases/cases'
import { court } from '../client'
import { nameOf } from '../filings/queue'

/** The API calls and actions for a case's defendants. */
type Schemas = components['schemas']
export type Defendants = Schemas['Defendants']
export type Defendant = Schemas['Defendant']
export type DefendantActionRequest = Schemas['DefendantOrder']
export type Repayment = Schemas['Repayment']
export interface CasePath {
  organisation: string
  reference: string
}
interface Who {
  place: number
  name: string
}

export const loadDefendants = (path: CasePath): Promise<Defendants> =>
  getDataOrThrow(
    court.GET('/api/cases/{organisation}/{reference}/defendants', { params: { path } }),
  )

export const defendantsAt = (one: CasePath): string => `${casePagePath(one)}/defendants`
export const ordersAt = (one: CasePath, who: Pick<Who, 'place'>): string =>
  `/api${defendantsAt(one)}/${who.place}`
export const defendantFileAt = (
  one: CasePath,
  who: Pick<Who, 'place'>,
  paper: number,
  part?: string,
): string => `${ordersAt(one, who)}/file?paper=${paper}${part ? `&part=${part}` : ''}`

/** Sends an action on a defendant after ten seconds, unless the user undoes it. */
export const queueDefendantAction = (
  one: CasePath & { changes: number },
  who: Who,
  says: string,
  body: DefendantActionRequest,
): void =>
  queueAction({
    says,
    name: who.name,
    page: defendantsAt(one),
    url: ordersAt(one, who),
    body,
    isPersonal: !!body.text,
    before: { url: `/api${defendantsAt(one)}`, says: { changes: one.changes } },
  })

/** Whether an action with these fields is waiting to be sent. */
export const isDefendantActionPending = (
  one: CasePath,
  who: Who,
  order: DefendantActionRequest,
): boolean =>
  pendingActions.some(
    ({ request: act }) =>
      act.url === ordersAt(one, who) &&
      Object.entries(order).every(
        ([name, value]) => (act.body as Record<string, unknown>)[name] === value,
      ),
  )

/** Forwards these documents of a case together, after the ten-second undo period. */
export const queueForwards = (one: Defendants, papers: Schemas['ForwardOrder']['papers']): void =>
  queueAction({
    says: `转送 ${papers.length} 份材料`,
    name: nameOf(one.defendants),
    page: defendantsAt(one),
    url: `/api${casePagePath(one)}/forwards`,
    body: { papers },
    refusalsIn: (done: Schemas['ForwardDone']) =>
      done.refusals.map(({ place, paper, why }) => {
        const who = one.parties.find((party) => party.place === place)
        return `${who?.label}的${who?.papers.find((p) => p.number === paper)?.label}：${why}`
      }),
    before: { url: `/api${defendantsAt(one)}`, says: { changes: one.changes } },
  })
