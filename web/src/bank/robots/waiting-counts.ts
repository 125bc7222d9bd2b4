import { computed, onUnmounted, ref, watch, type Ref } from 'vue'
import { CURRENT_CAPTIONS } from '../../common/client'
import { hasPermission, session } from '../../common/session'

const EVERY_MS = 10_000
const NOTHING = { questions: 0, stopped: 0, scans: 0 }
const waiting = ref(NOTHING)
const title = document.title

const refresh = async (): Promise<void> => {
  if (!hasPermission('robot.read')) return
  const answer = await fetch('/api/robots/waiting', {
    headers: { ...CURRENT_CAPTIONS, 'X-Unattended': '1' },
  }).catch(() => undefined)
  if (answer?.status === 401) {
    waiting.value = NOTHING
    document.title = `请重新登录 - ${title}`
    return
  }
  if (!answer?.ok) return
  waiting.value = (await answer.json()) as typeof NOTHING
  const n = waiting.value.questions
  document.title = n ? `（${n}）机器人待应答 - ${title}` : title
}

/**
 * The menu's count of robot items that need a person. Open questions also appear in the tab's
 * title, because they arrive while the user is elsewhere. Polling therefore continues in a hidden
 * tab, but does not extend the session. When the session expires, the title warns that questions
 * are no longer shown.
 */
export const useRobotsWaiting = (): Ref<number> => {
  watch(session, () => void refresh(), { immediate: true })
  const timer = setInterval(() => void refresh(), EVERY_MS)
  onUnmounted(() => clearInterval(timer))
  return computed(() => waiting.value.questions + waiting.value.stopped + waiting.value.scans)
}

/** The number of scans that await confirmation, from the menu's last poll. */
export const useScansWaiting = (): Ref<number> => {
  void refresh()
  return computed(() => waiting.value.scans)
}
