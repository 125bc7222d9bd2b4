import type { components } from '../api/court'
import { hold, isHeld as isPageHeld, refused, sentTimes, cameBack } from '../common/acts'
import { taken } from '../common/client'
import { court } from './client'
import { placeOf } from './queue'

/** The acts of the courts' desk: most wait their ten seconds (common/acts.ts), those with a paper
 * go at once, since no browser sends one after its page is gone. */
type Schemas = components['schemas']
interface Named {
  organisation: string
  reference: string
}
/** A filing as it was seen, with whom it is about. */
export interface Seen extends Named {
  version: number
  name: string
}
export type Order = Omit<Schemas['Act'], 'version'>
export type PaperOrder = 'refuse' | 'withdraw' | 'deem-withdrawn' | 'grant' | 'notice'

export const isHeld = (filing: Named): boolean => isPageHeld(placeOf(filing))
const decided = new Set<string>()
/** Somebody here has decided it, whatever the list still says. */
export const isDecided = (filing: Named): boolean =>
  decided.has(placeOf(filing)) && !cameBack.has(placeOf(filing))

export const holdOrder = (filing: Seen, says: string, order: Order): void => {
  const { name, version } = filing
  const page = placeOf(filing)
  decided.add(page)
  hold({
    says,
    name,
    page,
    url: `/api${page}/acts`,
    body: { ...order, version },
    before: { url: `/api${page}`, says: { version } },
  })
}

const postPaper = (filing: Seen, act: PaperOrder, text: string, paper: File) => {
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

/** False: the server has refused it, and the foot of the window says why. */
export const sendPaper = async (
  filing: Seen,
  { act, name: says }: { act: PaperOrder; name: string },
  text: string,
  paper: File,
): Promise<boolean> => {
  try {
    await taken(postPaper(filing, act, text, paper))
    return true
  } catch (refusal) {
    const why = (refusal as Error).message
    refused.push({ act: { says, name: filing.name, page: placeOf(filing) }, why })
    return false
  } finally {
    sentTimes.value++
  }
}
