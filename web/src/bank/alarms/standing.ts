import { computed, onUnmounted, ref, shallowRef, watch, type Ref } from 'vue'
import type { components } from '../../api/bank'
import { session } from '../../common/session'
import { menu } from '../menu'

export type Alarms = components['schemas']['Alarms']
const EVERY_MS = 5000

/** One answer serves the menu and the page. */
export const alarms = shallowRef<Alarms>()
/** Why it may be old. A page of alarms that looks calm because the bank is gone would mislead. */
export const silence = ref('')
let latest = 0

/** It does not count as somebody's being there. */
export const askForAlarms = async (): Promise<void> => {
  const own = ++latest
  const asking = { headers: { 'X-Unattended': '1' } }
  const answer = await fetch('/api/alarms', asking).catch(() => undefined)
  const told = answer?.ok ? ((await answer.json()) as Alarms) : undefined
  if (own !== latest) return
  if (told) alarms.value = told
  const cause = answer?.status === 401 ? '登录已过期，请刷新页面重新登录' : '银行进程没有应答'
  silence.value = told ? '' : cause
}

/** Asks now and again while the caller is mounted, and `isWanted` says so. */
export const followAlarms = (isWanted: () => boolean): void => {
  const ask = () => session.value && isWanted() && void askForAlarms()
  watch(session, ask, { immediate: true })
  const timer = setInterval(ask, EVERY_MS)
  onUnmounted(() => clearInterval(timer))
}

export const hasAlarmsEntry = (): boolean => menu().some((entry) => entry.key === 'alarms')

/** For the menu: red and orange ones that nobody has noted. */
export const useAlarmsToAct = (): Ref<number | undefined> => {
  followAlarms(hasAlarmsEntry)
  return computed(() => alarms.value?.must)
}
