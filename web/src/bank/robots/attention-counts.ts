import { computed, onUnmounted, ref, watch, type Ref } from 'vue'
import { useRoute } from 'vue-router'
import { hasPermission, session } from '../../common/session'

const EVERY_MS = 10_000
const NOTHING = { questions: 0, stopped: 0, scans: 0, has_robot: false, has_source: false }
const waiting = ref(NOTHING)
const title = document.title

const refreshAttentionCounts = async (): Promise<void> => {
  if (!hasPermission('robot.read')) return
  const answer = await fetch('/api/robots/waiting', {
    headers: { 'X-Unattended': '1' },
  }).catch(() => undefined)
  if (answer?.status === 401) {
    waiting.value = { ...waiting.value, questions: 0, stopped: 0, scans: 0 }
    document.title = `请重新登录 - ${title}`
    return
  }
  if (!answer?.ok) return
  waiting.value = (await answer.json()) as typeof NOTHING
  const n = waiting.value.questions
  document.title = n ? `（${n}）机器人待应答 - ${title}` : title
}

/**
 * Returns the number of robot questions, stopped tasks and scans that need a person. Open questions
 * are also counted in the browser tab's title, so polling continues while the tab is hidden.
 * Polling does not extend the session. When the session expires, the title asks the user to sign in
 * again.
 */
export const useRobotAttentionCount = (): Ref<number> => {
  const route = useRoute()
  const robotPage = () => route.path.startsWith('/robots') && route.path
  watch([session, robotPage], () => void refreshAttentionCounts(), { immediate: true })
  const timer = setInterval(() => void refreshAttentionCounts(), EVERY_MS)
  onUnmounted(() => clearInterval(timer))
  return computed(() => waiting.value.questions + waiting.value.stopped + waiting.value.scans)
}

/** A robot that is not running now counts too, since the tasks wait for it. */
export const hasRobot = computed(() => waiting.value.has_robot)
export const hasSource = computed(() => waiting.value.has_source)
export const mayStartCollection = computed(() => hasPermission('robot.collect') && hasRobot.value)

/** The same number, divided between the tabs where the work is done. */
export const robotTabCounts = computed<Record<string, number>>(() => ({
  robots: waiting.value.questions + waiting.value.stopped,
  scans: waiting.value.scans,
}))
