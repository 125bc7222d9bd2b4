import { hasPendingMotionDecision, type Motion } from '../motions/motions'

/** A paper for the enforcing court that this user may approve or return now. */
export const awaitsBulkReview = (motion: Motion): boolean =>
  (motion.kind === 'enforcement' || motion.kind === 'enforcement_statement') &&
  motion.state === 'review' &&
  motion.acts.some(({ key }) => key === 'return') &&
  !hasPendingMotionDecision(motion)

/** The answer to a reviewer's comment shows only in the papers, so he must open them. */
export const obstacleToBulkApproval = (motion: Motion): string | undefined =>
  motion.outdated ??
  (motion.story.some(({ code }) => code === 'returned') ? '曾被退回：请逐件复核' : undefined)
