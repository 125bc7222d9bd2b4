import type { ApiSchemas } from '../menu-counts'

export type DraftAwaitingReview = ApiSchemas['WaitingDraft']

const CLOSE_REVIEW_REASONS: Record<DraftAwaitingReview['marks'][number], string> = {
  again: '曾重新起草',
  own_text: '有补充内容',
  mended: '有更正或补充',
  reason: '有继续起诉的理由',
  notice: '有提醒',
  greatest: '同批金额最大',
  chance: '随机抽查',
}
/**
 * Lists the reasons why a draft needs close review. The reason "largest amount in its batch" is
 * shown only if there is no other, because it is always true of a draft that arrived alone.
 */
export const describeCloseReviewReasons = (draft: DraftAwaitingReview): string =>
  draft.marks
    .filter((mark, i) => mark !== 'greatest' || i === 0)
    .map((mark) => CLOSE_REVIEW_REASONS[mark])
    .join('，')
export const filingKindLabel = (draft: DraftAwaitingReview): string =>
  draft.filed?.stage === 'supplement' ? '补正' : '起诉'
