import { shallowReactive } from 'vue'
import {
  undoneOrRefusedActions,
  queueAction,
  type UndoableRequest,
} from '../../common/pending-actions'
import type { Schemas } from '../today'

/** Identifies one version of a drafted suit. */
export interface Draft {
  reference: string
  version: number
  borrower?: string
}

export const TOGETHER = '/review'
export const pageOf = (draft: Pick<Draft, 'reference'>): string => `/review?suit=${draft.reference}`
export const keyOf = (draft: Draft): string => `${draft.reference} ${draft.version}`

/**
 * Maps each draft that the reviewer has decided to the page path that identifies the pending
 * decision. The server still lists a draft until the decision reaches it.
 */
const decided = shallowReactive(new Map<string, string>())
export const isDecided = (draft: Draft): boolean => {
  const page = decided.get(keyOf(draft))
  return !!page && !undoneOrRefusedActions.has(page)
}

const decide = (drafts: Draft[], act: Omit<UndoableRequest, 'before'>) => {
  const { reference, version } = drafts[0]!
  // Forget this page's earlier decisions, so that undone drafts do not count as decided again.
  for (const [key, page] of decided) if (page === act.page) decided.delete(key)
  for (const draft of drafts) decided.set(keyOf(draft), act.page)
  queueAction({
    ...act,
    before: { url: `/api/suits/${reference}`, says: { state: 'drafted', version } },
  })
}
const about = (draft: Draft) => ({
  name: draft.borrower ?? draft.reference,
  page: pageOf(draft),
  url: `/api/reviews/${draft.reference}`,
})

export const approve = (draft: Draft): void =>
  decide([draft], {
    ...about(draft),
    says: '批准',
    body: { act: 'approve', version: draft.version },
  })

const REASON_BYTES = 500
/**
 * Returns a draft to its author, with one requested change on each line. Checks the length here, so
 * that the error does not come ten seconds later.
 */
export const returnDraft = (draft: Draft, typed: string): void => {
  const lines = typed.split('\n').map((line) => line.trim())
  const reason = lines.filter(Boolean).join('\n')
  const over = new TextEncoder().encode(reason).length - REASON_BYTES
  if (over > 0) throw new Error(`合计最多 166 个字：请再删除 ${Math.ceil(over / 3)} 个字。`)
  const body = { act: 'return', version: draft.version, reason }
  decide([draft], { ...about(draft), says: '退回', body, isPersonal: true })
}
/** The comment that the reviewer had typed for a return that was undone or refused. */
export const previousComment = (draft: Draft): string | undefined =>
  (undoneOrRefusedActions.get(pageOf(draft))?.body as { reason?: string } | undefined)?.reason

export const approveTogether = (drafts: Draft[]): void =>
  decide(drafts, {
    says: '批准',
    name: `与模板一致的 ${drafts.length} 件`,
    page: TOGETHER,
    url: '/api/reviews',
    body: { suits: drafts.map(({ reference, version }) => ({ reference, version })) },
    refusalsIn: (answer: Schemas['ReviewRefusals']) =>
      answer.refused.map((one) => `${one.reference} 未批准：${one.why}`),
  })
