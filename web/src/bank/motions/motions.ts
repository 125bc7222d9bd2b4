import type { Tone } from '../../common/StatusBadge.vue'
import { queueAction, hasPendingAction } from '../../common/pending-actions'
import { sendAction } from '../ui/send-action'
import type { PageAction, FilesByField, Values } from '../ui/types'
import type { ApiSchemas } from '../menu-counts'

export type Motion = ApiSchemas['Motion']
export type AvailableMotion = ApiSchemas['MotionOffer']

export const FOLLOW_S = 2
export const TONES: Record<Motion['state'], Tone> = {
  draft: 'wait',
  review: 'wait',
  returned: 'warn',
  approved: 'warn',
  sending: 'info',
  untaken: 'bad',
  counter: 'ok',
  received: 'info',
  accepted: 'ok',
  refused: 'bad',
  replaced: 'wait',
  dropped: 'wait',
}

export const motionApiUrl = (motion: Motion): string =>
  `/api/suits/${motion.suit}/motions/${motion.reference}`
export const motionDocumentUrl = (motion: Motion, documentIndex: number, variant = ''): string =>
  `${motionApiUrl(motion)}/papers/${documentIndex + 1}${variant && `?${variant}=1`}`
export const canActOnUnsubmittedMotion = (motion: Motion): boolean =>
  !motion.handed_in_on && motion.acts.length > 0

/** The labels of the actions on a motion that wait ten seconds for an undo before they are sent. */
const UNDOABLE_ACTION_LABELS: Record<string, string> = {
  approve: '批准',
  return: '退回',
  drop: '放弃',
  file: '提交法院',
}
const REASON_BYTES = 500
export const motionReviewPath = (motion: Motion): string => `/review?motion=${motion.reference}`
const motionSuitPath = (motion: Motion): string =>
  `/suits/${motion.suit}?view=course#${motion.reference}`
export const hasPendingMotionDecision = (motion: Motion): boolean =>
  hasPendingAction(motionReviewPath(motion)) || hasPendingAction(motionSuitPath(motion))

/**
 * Performs an action on a motion, and throws if it is refused. An action with a ten-second undo
 * period is validated here, because the server sees it only after that period.
 */
export const performMotionAction = async (
  motion: Motion,
  action: PageAction,
  values: Values = {},
  files: FilesByField = {},
): Promise<string | undefined> => {
  const { state, version } = motion
  const says = UNDOABLE_ACTION_LABELS[action.key]
  if (!says)
    return (
      await sendAction(
        motionApiUrl(motion),
        { ...action, with: { ...action.with, version } },
        values,
        files,
      )
    ).says
  const over = new TextEncoder().encode(values.reason).length - REASON_BYTES
  if (over > 0) throw new Error(`最多 166 个字：请再删除 ${Math.ceil(over / 3)} 个字。`)
  queueAction({
    says,
    name: `${motion.borrower}的${motion.title}`,
    page: location.pathname === '/review' ? motionReviewPath(motion) : motionSuitPath(motion),
    url: motionApiUrl(motion),
    body: { ...values, ...action.with, act: action.key, version },
    isPersonal: !!values.reason,
    before: { url: motionApiUrl(motion), says: { state, version } },
  })
}
