import type { RouteLocationRaw } from 'vue-router'
import type { components } from '../../api/court'
import { caseKeyString } from '../bulk/chosen-cases'
import type { CaseKey } from '../defendants/defendant-actions'

export type PretrialCase = components['schemas']['PretrialCase']
export type PretrialStep = components['schemas']['PretrialSteps'][number]
export const PRETRIAL_CASES_MAX = 200
export const PRETRIAL_LIST = { name: '庭前准备', path: '/cases/pretrial' }

/** Each step's name as an action and as a case's state, and the permission that it needs. */
export const PRETRIAL_STEPS: Record<PretrialStep, { name: string; state: string; act: string }> = {
  notice: { name: '发受理通知书', state: '待发通知书', act: 'desk.decide' },
  served: { name: '登记起诉状送达', state: '待送达', act: 'desk.enter' },
  assigned: { name: '登记分案', state: '待分案', act: 'desk.enter' },
  fee_paid: { name: '登记缴费', state: '待缴费', act: 'desk.enter' },
  hearing: { name: '排期开庭', state: '待排期', act: 'desk.enter' },
}
export const PRETRIAL_STEP_KEYS = Object.keys(PRETRIAL_STEPS) as PretrialStep[]
export const isStepDue = (courtCase: { pretrial?: PretrialStep[] }, step: PretrialStep): boolean =>
  !!courtCase.pretrial?.includes(step)

/** The cases stand in the URL's hash, because a gateway may refuse a query of that length. */
export const pretrialRoute = (cases: CaseKey[], step?: PretrialStep): RouteLocationRaw => ({
  path: '/cases/preparing',
  query: { step },
  hash: `#${cases.map(caseKeyString).join(',')}`,
})
