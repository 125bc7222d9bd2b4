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
  left_out: '贷款或借据没有新的余额，请核实是否已结清',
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

/** What a reviewer confirms once for all the drafts that he approves together. */
export const describeBulkConfirmation = (drafts: DraftAwaitingReview[]): string => {
  const declaring = drafts.filter((draft) => draft.declares_due).length
  return [
    declaring && `其中 ${declaring} 件以起诉状宣布提前到期`,
    '导入的扫描件确属各案（系统只按文件名对应）',
    '各起诉状未列出的担保、管辖条款、送达地址条款和诉前保全均不存在',
  ]
    .filter(Boolean)
    .join('；')
}
