import type { components, paths } from '../../api/bank'
import { splitCellIntoSegments, type CourtDocumentData } from '../../common/court-document'
import type { Tone } from '../../common/StatusBadge.vue'

type Schemas = components['schemas']
export type Page = Schemas['SuitPage']
export type ScreeningResult = Schemas['Finding']
export type OpenItemData = Schemas['Demand']
type Answer<Verb extends 'check' | 'draft'> =
  paths[`/api/suits/{id}/${Verb}`]['post']['responses'][200]['content']['application/json']
export type DryRunResult = Answer<'check'>
export type Drafted = Answer<'draft'>
export type Evidence = Schemas['SuitEvidence']
export type SuitText = Schemas['SuitText']
export type Defendant = Schemas['SuitDefendant']
export type Facts = Schemas['SuitFacts']
export type Sheet = Schemas['FactSheet']
export type SuitEdit = Schemas['Mended']
export type CustomTextSection = Schemas['OwnPart']
export type FigureSource = Schemas['FigureSource']
export type Step = Schemas['ClaimResult']['steps'][number]
export interface Papers {
  papers: { name: string; paper: CourtDocumentData }[]
  sources: Record<string, FigureSource>
}

export const STATES: Record<Page['state'], Tone> = {
  none: 'wait',
  drafted: 'warn',
  approved: 'ok',
  returned: 'bad',
  dropped: 'wait',
}

const AGENT_NAME = /^\/plaintiff\/agents\/\d+\/name$/
/**
 * Returns a court document's title, which is in the first row for a letter or the complaint. Each
 * agent has a separate power of attorney, whose title therefore includes the agent's name.
 */
export const titleOf = (paper: CourtDocumentData): string => {
  const row = paper.rows[0]
  const first = row?.cells ?? []
  const title = paper.title || (first[0] === 'T1' ? first[2] : first[0]) || ''
  const agent =
    row && splitCellIntoSegments(row, 1).find((piece) => AGENT_NAME.test(piece.sources ?? ''))?.text
  return agent ? `${title}（${agent}）` : title
}

export const nameOf = (d: Defendant): string => d.name ?? d.operator?.name ?? ''
