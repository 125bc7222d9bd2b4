import type { components, paths } from '../../api/bank'
import { splitCellIntoSegments, type CourtDocumentData } from '../../common/court-document'
import type { Tone } from '../../common/StatusBadge.vue'

type ApiSchemas = components['schemas']
export type SuitPageData = ApiSchemas['SuitPage']
export type ScreeningResult = ApiSchemas['Finding']
export type SuitIssueToResolve = ApiSchemas['Demand']
type SuitEndpointResponse<Verb extends 'check' | 'draft'> =
  paths[`/api/suits/{id}/${Verb}`]['post']['responses'][200]['content']['application/json']
export type DryRunResponse = SuitEndpointResponse<'check'>
export type DraftSuitResponse = SuitEndpointResponse<'draft'>
export type SuitEvidenceItem = ApiSchemas['SuitEvidence']
export type SuitContent = ApiSchemas['SuitText']
export type EditableSuitFacts = ApiSchemas['SuitFacts']
export type SuitFactSection = ApiSchemas['FactSheet']
export type SuitEdit = ApiSchemas['Mended']
export type DrafterTextSection = ApiSchemas['OwnPart']
export type DocumentFigureSource = ApiSchemas['FigureSource']
export type ClaimCalculationStep = ApiSchemas['ClaimResult']['steps'][number]
export interface SuitDocuments {
  papers: { name: string; paper: CourtDocumentData }[]
  sources: Record<string, DocumentFigureSource>
}

export const STATES: Record<SuitPageData['state'], Tone> = {
  none: 'wait',
  drafted: 'warn',
  approved: 'ok',
  returned: 'bad',
  dropped: 'wait',
  entered: 'info',
}

/** Says where a suit comes from that was not drafted here. */
export const suitOrigin = (reference = ''): string | undefined =>
  reference.startsWith('台账') ? '台账导入' : reference.startsWith('窗口') ? '手工登记' : undefined

/** Returns a case number or a reference, but not the random one of a suit entered by hand. */
export const suitLabel = (name = ''): string => (name.startsWith('窗口') ? '手工登记的案件' : name)

const AGENT_NAME = /^\/plaintiff\/agents\/\d+\/name$/
/**
 * Returns a court document's title. A letter or the complaint has its title in the first row. The
 * title of a power of attorney also names its agent, because each agent has a separate one.
 */
export const courtDocumentTitle = (doc: CourtDocumentData): string => {
  const row = doc.rows[0]
  const first = row?.cells ?? []
  const title = doc.title || (first[0] === 'T1' ? first[2] : first[0]) || ''
  const agent =
    row && splitCellIntoSegments(row, 1).find((piece) => AGENT_NAME.test(piece.sources ?? ''))?.text
  return agent ? `${title}（${agent}）` : title
}
