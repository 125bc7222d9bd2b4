import type { Tone } from '../../common/StatusBadge.vue'
import { queueAction, hasPendingAction } from '../../common/pending-actions'
import { sendAction } from '../ui/send-action'
import type { Action, Files, Values } from '../ui/types'
import type { Schemas } from '../today'

export type Motion = Schemas['Motion']
export type AvailableMotion = Schemas['MotionOffer']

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

export const urlOf = (motion: Motion): string =>
  `/api/suits/${motion.suit}/motions/${motion.reference}`
export const paperUrl = (motion: Motion, index: number, how = ''): string =>
  `${urlOf(motion)}/papers/${index + 1}${how && `?${how}=1`}`
export const isAwaitingAction = (motion: Motion): boolean =>
  !motion.handed_in_on && motion.acts.length > 0

/** The labels of the actions on a motion that wait ten seconds for an undo before they are sent. */
const HELD: Record<string, string> = {
  approve: '批准',
  return: '退回',
  drop: '放弃',
  file: '提交法院',
}
const REASON_BYTES = 500
export const reviewPageOf = (motion: Motion): string => `/review?motion=${motion.reference}`
const suitPageOf = (motion: Motion): string =>
  `/suits/${motion.suit}?view=course#${motion.reference}`
export const isDecided = (motion: Motion): boolean =>
  hasPendingAction(reviewPageOf(motion)) || hasPendingAction(suitPageOf(motion))

/**
 * Performs an action on a motion, or throws its refusal. A delayed action is validated here, so
 * that the error does not come ten seconds later.
 */
export const performMotionAction = async (
  motion: Motion,
  act: Action,
  values: Values = {},
  files: Files = {},
): Promise<string | undefined> => {
  const { state, version } = motion
  const says = HELD[act.key]
  if (!says)
    return (
      await sendAction(urlOf(motion), { ...act, with: { ...act.with, version } }, values, files)
    ).says
  const over = new TextEncoder().encode(values.reason).length - REASON_BYTES
  if (over > 0) throw new Error(`最多 166 个字：请再删除 ${Math.ceil(over / 3)} 个字。`)
  queueAction({
    says,
    name: `${motion.borrower}的${motion.title}`,
    page: location.pathname === '/review' ? reviewPageOf(motion) : suitPageOf(motion),
    url: urlOf(motion),
    body: { ...values, act: act.key, version },
    isPersonal: !!values.reason,
    before: { url: urlOf(motion), says: { state, version } },
  })
}
