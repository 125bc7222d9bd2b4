import { nextTick, ref } from 'vue'
import { getDataOrThrow } from '../../common/client'
import { useLoad } from '../../common/use-load'
import { phone } from '../client'
import './privacy.css'

const STATES = { none: '没有同意', live: '已同意', withdrawn: '已撤回', over: '已到期' }
/** The end of the service ends every authorisation that the customer has not withdrawn. */
export const stateWord = (state: keyof typeof STATES, hasServiceEnded?: boolean) =>
  hasServiceEnded && state !== 'withdrawn' ? '已终止' : STATES[state]
export const MEANINGS = {
  business: '用我的资料办贷款',
  enterprise_credit: '查企业的征信',
  personal_credit: '查我的个人征信',
  sensitive_info: '识别我的证件和人脸',
  entity_info: '查经营和登记信息',
}

export const useLoanConsents = (loanId: string) =>
  useLoad(() =>
    getDataOrThrow(
      phone.GET('/phone/api/loans/{id}/consents', { params: { path: { id: loanId } } }),
    ),
  )

/**
 * Tracks which of a page's screens is shown. The returned `go(screen, work)` runs the async
 * function `work`, and switches to that screen only if it succeeds.
 */
export const useScreenSwitcher = <Screen extends string>() => {
  const screen = ref<Screen | ''>('')
  const why = ref('')
  const isBusy = ref(false)
  const go = async (to: Screen | '', work?: () => Promise<unknown>) => {
    why.value = ''
    isBusy.value = true
    try {
      await work?.()
      screen.value = to
      await nextTick()
      document.querySelector<HTMLElement>('main h2')?.focus()
      scrollTo(0, 0)
    } catch (refused) {
      why.value = (refused as Error).message
    }
    isBusy.value = false
  }
  return { screen, why, isBusy, go }
}
