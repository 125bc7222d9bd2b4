import type { components } from '../../api/bank'
import type { Tone } from '../../common/StatusBadge.vue'
import type { Motion } from '../motions/motions'
import type { PageAction } from '../ui/types'

type Schemas = components['schemas']
export type Timeline = Schemas['Timeline']
export type LoanDays = Schemas['LoanDays']
export type Submission = Schemas['DefendantPapers']['papers'][number]

/** An action of the case's page, with the name of the address that takes it. */
export interface CaseAction extends PageAction {
  route: 'days' | 'judged' | 'hearing' | 'memos' | 'loan' | 'motions' | 'task'
  /** For an action whose form stands beside its paper: the action with that form. */
  besidePaper?: PageAction
}
export type StageItem = Omit<Schemas['JudgedItem'], 'acts'> & { acts: CaseAction[] }

/** A stage before or after the decision, in one shape. */
export interface CaseStage extends Omit<
  Schemas['JudgedStage'],
  'key' | 'facts' | 'items' | 'acts'
> {
  key: string
  facts: { name: string; says: string; is_less?: boolean; tone?: Tone }[]
  items: StageItem[]
  acts: CaseAction[]
}

/** A row of the timeline, with all that belongs to it. */
export interface CaseRow extends Omit<Schemas['TimelineRow'], 'acts'> {
  marks: { word: string; tone: Tone }[]
  links: { name: string; href?: string; isDownload?: boolean }[]
  /** The row's menu. */
  acts: CaseAction[]
  /** The actions that answer a mark, drawn as links beside it. */
  remedies: CaseAction[]
  /** What a mark asks for, if no remedy does. */
  warnings: string[]
  /** The members from here on are the row's details. */
  notes: string[]
  stages: CaseStage[]
  questions: StageItem[]
  motion?: Motion
  submission?: Submission
  /** The details need attention, so they are shown at once. */
  isOpen?: boolean
  isVoid?: boolean
}
