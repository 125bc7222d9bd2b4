import { computed, onUnmounted, ref, shallowRef, watch, type Ref } from 'vue'
import type { components } from '../../api/bank'
import { isDatabaseOutageError } from '../../common/database-outage'
import { session } from '../../common/session'
import { buildMenuForCurrentUser } from '../menu'

export type AlarmOverview = components['schemas']['Alarms']
const EVERY_MS = 5000

/** The latest alarms, shared by the menu and the alarms page. */
export const alarms = shallowRef<AlarmOverview>()
/**
 * The error of the last attempt to load the alarms, or ''. It is shown because an unreachable
 * server would otherwise look healthy.
 */
export const alarmLoadError = ref('')
let latest = 0

const describeAlarmLoadFailure = async (response?: Response): Promise<string> => {
  if (response?.status === 401) return '登录已失效，请刷新页面重新登录'
  const refusal: unknown = await response?.json().catch(() => undefined)
  return isDatabaseOutageError(refusal) ? '无法连接数据库，银行进程正在自动重连' : '银行进程无响应'
}

/** Reloads the alarms. The request does not extend the session. */
export const fetchAlarms = async (): Promise<void> => {
  const requestNumber = ++latest
  const asking = { headers: { 'X-Unattended': '1' } }
  const answer = await fetch('/api/alarms', asking).catch(() => undefined)
  const loaded = answer?.ok ? ((await answer.json()) as AlarmOverview) : undefined
  const cause = loaded ? '' : await describeAlarmLoadFailure(answer)
  if (requestNumber !== latest) return
  if (loaded) alarms.value = loaded
  alarmLoadError.value = cause
}

/** Polls the alarms while the calling component is mounted and `isWanted` returns true. */
export const pollAlarms = (isWanted: () => boolean): void => {
  const ask = () => session.value && isWanted() && void fetchAlarms()
  watch(session, ask, { immediate: true })
  const timer = setInterval(ask, EVERY_MS)
  onUnmounted(() => clearInterval(timer))
}

export const hasAlarmsMenuEntry = (): boolean =>
  buildMenuForCurrentUser().some((entry) => entry.key === 'alarms')

/** Returns the number of red and orange alarms that nobody has acknowledged, for the menu. */
export const useUnacknowledgedAlarmCount = (): Ref<number | undefined> => {
  pollAlarms(hasAlarmsMenuEntry)
  return computed(() => alarms.value?.must)
}
