import { shallowReactive } from 'vue'
import {
  undoneOrRefusedPages,
  queueAction,
  type UndoableRequest,
} from '../../common/pending-actions'
import type { ApiSchemas } from '../menu-counts'

/** Identifies one version of a drafted suit. */
export interface DraftVersion {
  reference: string
  version: number
  borrower?: string
  declares_due?: boolean
}

export const BULK_APPROVAL_PAGE = '/review'
export const draftReviewPath = (draft: Pick<DraftVersion, 'reference'>): string =>
  `/review?suit=${draft.reference}`
export const draftVersionKey = (draft: DraftVersion): string =>
  `${draft.reference} ${draft.version}`

/**
 * The drafts that the reviewer has approved or returned, each with the page path under which its
 * decision is queued. The server still lists such a draft during the undo period.
 */
const decided = shallowReactive(new Map<string, string>())
export const isDraftDecided = (draft: DraftVersion): boolean => {
  const page = decided.get(draftVersionKey(draft))
  return !!page && !undoneOrRefusedPages.has(page)
}

const queueReviewDecision = (drafts: DraftVersion[], request: Omit<UndoableRequest, 'before'>) => {
  const { reference, version } = drafts[0]!
  // Forget the earlier decisions queued under the same page path. Otherwise the drafts of an undone
  // decision would count as decided again.
  for (const [key, page] of decided) if (page === request.page) decided.delete(key)
  for (const draft of drafts) decided.set(draftVersionKey(draft), request.page)
  queueAction({
    ...request,
    before: { url: `/api/suits/${reference}`, says: { state: 'drafted', version } },
  })
}
const baseReviewRequest = (draft: DraftVersion) => ({
  name: draft.borrower ?? draft.reference,
  page: draftReviewPath(draft),
  url: `/api/reviews/${draft.reference}`,
})

export const approveDraft = (draft: DraftVersion): void =>
  queueReviewDecision([draft], {
    ...baseReviewRequest(draft),
    says: '批准',
    body: { act: 'approve', version: draft.version },
  })

const REASON_BYTES = 500
/**
 * Sends a draft back to its author, with a comment that has one requested change on each line. The
 * comment's length is checked here, because the server sees it only after the ten-second undo
 * period.
 */
export const returnDraftWithComment = (draft: DraftVersion, comment: string): void => {
  const lines = comment.split('\n').map((line) => line.trim())
  const reason = lines.filter(Boolean).join('\n')
  const over = new TextEncoder().encode(reason).length - REASON_BYTES
  if (over > 0) throw new Error(`合计最多 166 个字：请再删除 ${Math.ceil(over / 3)} 个字。`)
  const body = { act: 'return', version: draft.version, reason }
  queueReviewDecision([draft], {
    ...baseReviewRequest(draft),
    says: '退回',
    body,
    isPersonal: true,
  })
}

export const approveDraftsInBulk = (drafts: DraftVersion[]): void =>
  queueReviewDecision(drafts, {
    says: '批准',
    name: `与模板一致的 ${drafts.length} 件`,
    page: BULK_APPROVAL_PAGE,
    url: '/api/reviews',
    body: {
      suits: drafts.map(({ reference, version }) => ({ reference, version })),
      confirms_due: drafts.some((draft) => draft.declares_due),
    },
    refusalsIn: (answer: ApiSchemas['ReviewRefusals']) =>
      answer.refused.map((one) => `${one.reference} 未批准：${one.why}`),
  })
