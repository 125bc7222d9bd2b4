import type { Tone } from './StatusBadge.vue'

/**
 * The states of a case as the bank sees them (litigation/case/filed_suit_progress.h), in order: waiting for
 * the bank, waiting for the court, finished. `ready` means approved but not yet submitted.
 */
export const CASE_STATES: Record<string, { word: string; tone: Tone }> = {
  ready: { word: '待提交', tone: 'warn' },
  unsent: { word: '法院未收件', tone: 'bad' },
  on_hold: { word: '暂缓提交', tone: 'bad' },
  supplement: { word: '待补正', tone: 'bad' },
  fee: { word: '待缴费', tone: 'warn' },
  stopped: { word: '退回或驳回', tone: 'bad' },
  unknown: { word: '结果待查', tone: 'warn' },
  sending: { word: '提交中', tone: 'info' },
  review: { word: '法院审查中', tone: 'info' },
  filed: { word: '已立案', tone: 'info' },
  concluded: { word: '已结案', tone: 'info' },
  withdrawn: { word: '已撤诉', tone: 'wait' },
}

/** A suit's stage as the server states it (src/litigation/case/case_status.h). */
export interface CaseStage {
  code: string
  label: string
  tone: Tone
  detail?: { code: string; label: string }
}
export const caseStageLabel = ({ label, detail }: CaseStage): string => detail?.label ?? label
const BEFORE_NUMBER = ['drafting', 'review', 'ready', 'received', 'supplement']
/**
 * The codes of the detailed stages that a case passes through once the court has accepted it. They
 * subdivide the states `filed` and `concluded` of CASE_STATES.
 */
const STAGES_AT_COURT = `service hearing heard judged appeal paying settlement enforceable
  enforcing suspended unrecorded paid lost sold`.split(/\s+/)
/** The codes of all stages, in the order in which a case passes through them. */
export const STAGES = [
  ...BEFORE_NUMBER,
  'fee',
  ...STAGES_AT_COURT,
  'withdrawn',
  'rejected',
  'dropped',
]
/**
 * Whether the bank has won a suit but has not been paid yet. A decided suit counts as won until
 * staff enter a judgment that says otherwise, so that no collectable debt is missed.
 */
export const isSuitWonButUnpaid = (progress?: CaseStage): boolean =>
  /^(judged|appeal|paying|settlement|enforceable|enforcing|suspended|unrecorded)$/.test(
    progress?.code ?? '',
  )
export const hasNoCaseNumberYet = (progress?: CaseStage): boolean =>
  !progress || BEFORE_NUMBER.includes(progress.code)
export const hasCaseEnded = (progress?: CaseStage): boolean =>
  /^(paid|lost|sold|withdrawn|rejected|dropped)$/.test(progress?.code ?? '')
export const caseStageBadge = (stage: CaseStage) => ({
  word: caseStageLabel(stage),
  tone: stage.tone,
})

export const isFilingFinished = (stage = ''): boolean =>
  /^(stopped|concluded|withdrawn)$/.test(stage)

/**
 * The badge for a draft suit that cannot be approved or submitted, because the loan's records
 * changed after it was drafted.
 */
export const RECORDS_CHANGED_BADGE: { word: string; tone: Tone } = {
  word: '记录有变更',
  tone: 'bad',
}

/**
 * Returns the status badge that every page shows for a suit. Until the court assigns a case number,
 * the badge shows the state of the filing, which is more specific than the suit's stage.
 */
export const suitStateBadge = (suit: {
  state: string
  filed?: { stage: string }
  progress?: CaseStage
  is_changed?: boolean
  is_at_counter?: boolean
}): { word: string; tone: Tone } | undefined => {
  if (suit.state === 'dropped') return undefined
  if (suit.progress && (suit.progress.detail || !BEFORE_NUMBER.includes(suit.progress.code)))
    return caseStageBadge(suit.progress)
  if (suit.is_at_counter) return { word: '已提交法院', tone: 'info' }
  if (suit.is_changed && !suit.filed) return RECORDS_CHANGED_BADGE
  return CASE_STATES[suit.filed?.stage ?? (suit.state === 'approved' ? 'ready' : '')]
}
