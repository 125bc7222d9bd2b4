import { computed, onUnmounted, ref, watch, type Ref } from 'vue'
import { CURRENT_CAPTIONS } from '../../common/client'
import { may, session } from '../../common/session'

const EVERY_MS = 10_000
const NOTHING = { questions: 0, stopped: 0, scans: 0 }
const waiting = ref(NOTHING)
const title = document.title

const askAgain = async (): Promise<void> => {
  if (!may('robot.read')) return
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

/** How much of the robots waits for a person, for the menu. A question also stands in the title of the
 * browser's tab, since robots ask while people look at other pages; so it goes on where this one is
 * hidden, and does not count as somebody's being there. Once the session is over for that, the title
 * says that nobody is told of questions any more. */
export const useRobotsWaiting = (): Ref<number> => {
  watch(session, () => void askAgain(), { immediate: true })
  const timer = setInterval(() => void askAgain(), EVERY_MS)
  onUnmounted(() => clearInterval(timer))
  return computed(() => waiting.value.questions + waiting.value.stopped + waiting.value.scans)
}

/** Scans that a person has to confirm, as the menu was told last. */
export const useScansWaiting = (): Ref<number> => {
  void askAgain()
  return computed(() => waiting.value.scans)
}
