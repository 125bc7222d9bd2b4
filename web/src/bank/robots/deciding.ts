import { cameBack, hold, isHeld, type Act } from '../../common/acts'
import { taken } from '../../common/client'
import { bank } from '../client'
import type { Schemas } from './words'

/** What is decided about a scanned paper waits its ten seconds, while the next one is looked at. */
type Paper = Schemas['RecognitionDetail']
export const LIST = '/robots/recognitions'
export const pageOf = (paper: { id: number }): string => `${LIST}/${paper.id}`

export const holdDecision = (
  paper: Paper,
  says: string,
  verb: 'confirm' | 'drop',
  body: object,
): void => {
  const { id, state, record } = paper
  const act: Act = {
    says,
    name: `${paper.label}，合同 ${paper.contract_no}`,
    page: pageOf(paper),
    url: `/api/recognitions/${verb}`,
    body: { id, ...body },
    isPersonal: verb === 'confirm',
    before: { url: `/api/recognitions/${id}`, says: { state, record } },
  }
  hold(act)
}

/** What he had typed when he took the decision back, or the server refused it. */
export const typedBefore = (paper: Paper): { fields?: Record<string, string>; reason?: string } => {
  const act = cameBack.get(pageOf(paper))
  return act?.before.says.record === paper.record && act.isPersonal ? act.body : {}
}

/** The server's own next paper may be one that is held here. */
export const nextPage = async (): Promise<string> => {
  const list = await taken(bank.GET('/api/recognitions')).catch(() => undefined)
  const next = list?.recognitions.find((one) => one.state === 'open' && !isHeld(pageOf(one)))
  return next ? pageOf(next) : LIST
}
