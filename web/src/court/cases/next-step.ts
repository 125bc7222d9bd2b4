import { hasPermission } from '../../common/session'
import { PRETRIAL_STEPS } from '../pretrial/pretrial-cases'
import { isDocketStepPending, type CourtCase, type DocketStep } from './case-actions'

export interface NextStep {
  name: string
  /** What is known of the step. Its code `notice` stands for the notice of acceptance. */
  step: DocketStep
}

const serviceSteps = (courtCase: CourtCase, code: string, name: string): NextStep[] =>
  courtCase.parties
    .filter((p) => code !== 'served' || p.role !== 'plaintiff')
    .filter((p) => !p.served_on && !p.publication?.published_on)
    .map((p) => ({ name, step: { code, party: `${p.place}` } }))

const listDueSteps = (courtCase: CourtCase): NextStep[] => {
  const { decision, operative, pretrial = [] } = courtCase
  if (
    decision?.stage === 'unserved' &&
    !decision.has_second &&
    !(operative?.is_due && operative.can_confirm)
  )
    return serviceSteps(courtCase, 'decision_served', `登记${decision.word}送达`)
  return pretrial
    .filter((code) => hasPermission(PRETRIAL_STEPS[code].act))
    .flatMap((code) => {
      const { name } = PRETRIAL_STEPS[code]
      return code === 'served' ? serviceSteps(courtCase, code, name) : [{ name, step: { code } }]
    })
}

/**
 * Returns the first step that the user can enter and has not entered in the last seconds. Hearing,
 * judgment and effect have their own buttons in their panels.
 */
export const findNextStep = (courtCase: CourtCase): NextStep | undefined =>
  courtCase.is_above
    ? undefined
    : listDueSteps(courtCase).find(({ step }) => !isDocketStepPending(courtCase, step))
