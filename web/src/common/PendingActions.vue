<script setup lang="ts">
import { onMounted, onUnmounted, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import {
  sendOrDiscardUnsentAction,
  dismissRefusedAction,
  pendingActions,
  unsentActions,
  findUnsentActions,
  refused,
  undoAction,
  type PendingAction,
} from './pending-actions'
import { isTextInput, useKeyboardShortcuts } from './keyboard'
import { session } from './session'

/**
 * This bar lists the actions that can still be undone, those that the server refused, and those
 * that never reached the server. It publishes its height as the CSS variable `--held-height`, so
 * that other elements at the bottom of the window can avoid it.
 */
const props = defineProps<{ nameIn: (thing: never) => string }>()
const router = useRouter()
const undoAndOpenPage = (pending = pendingActions[0]) => {
  if (!pending) return
  undoAction(pending)
  void router.push(pending.request.page)
}
useKeyboardShortcuts({ z: () => undoAndOpenPage() })

/** True while a text field has the focus. Z then types a letter, and undo needs Alt+Z. */
const isTyping = ref(false)
const undoOnAltZ = (event: KeyboardEvent) => {
  if (!event.altKey || event.ctrlKey || event.code !== 'KeyZ') return
  event.preventDefault()
  if (!event.repeat) undoAndOpenPage()
}
const now = ref(0)
const updateClockAndFocus = () => {
  now.value = performance.now()
  isTyping.value = isTextInput(document.activeElement)
}
watch(() => pendingActions.length, updateClockAndFocus)
const clock = setInterval(() => pendingActions.length && updateClockAndFocus(), 250)
const secondsUntilSent = (pending: PendingAction) =>
  Math.max(1, Math.ceil((pending.sendAtMs - now.value) / 1000))

/**
 * The delay before a second check for unsent actions. An action that the previous page sent while
 * unloading may reach the server just after the first check.
 */
const RECHECK_DELAY_MS = 3000
const checkForUnsentActions = async () => {
  await findUnsentActions(props.nameIn)
  if (unsentActions.length) setTimeout(() => void findUnsentActions(props.nameIn), RECHECK_DELAY_MS)
}
watch(session, (who, before) => who && !before && void checkForUnsentActions(), { immediate: true })

const box = ref<HTMLElement>()
const sizes = new ResizeObserver(() => {
  const height = box.value?.offsetHeight ?? 0
  document.documentElement.style.setProperty('--held-height', `${height && height + 12}px`)
})
onMounted(() => {
  addEventListener('keydown', undoOnAltZ)
  sizes.observe(box.value!)
})
onUnmounted(() => {
  removeEventListener('keydown', undoOnAltZ)
  sizes.disconnect()
  clearInterval(clock)
})
</script>

<template>
  <section ref="box" class="held no-print" aria-live="polite" aria-label="可撤销的操作">
    <p v-for="(one, i) in pendingActions" :key="one.id" class="line">
      <span class="what"
        >{{ one.request.says }}：<b>{{ one.request.name }}</b></span
      >
      <span class="num soft" aria-hidden="true"
        >{{ secondsUntilSent(one) }} 秒后发出<template v-if="!i"
          >，离开页面则立即发出</template
        ></span
      >
      <button type="button" @click="undoAndOpenPage(one)">
        撤销<kbd v-if="!i">{{ isTyping ? 'Alt Z' : 'Z' }}</kbd>
      </button>
    </p>
    <p v-for="(one, i) in refused" :key="i" class="line bad" role="alert">
      <span class="what"
        >“{{ one.request.says }}”操作失败：<b>{{ one.request.name }}</b
        >。{{ one.why }}</span
      >
      <RouterLink :to="one.request.page">查看详情</RouterLink>
      <button type="button" @click="dismissRefusedAction(one)">知道了</button>
    </p>
    <p v-for="one in unsentActions" :key="one.id" class="line warn" role="alert">
      <span class="what"
        >上次离开时，“{{ one.request.says }}”未能发出：<b>{{ one.request.name }}</b></span
      >
      <RouterLink
        v-if="one.request.isPersonal"
        :to="one.request.page"
        @click="sendOrDiscardUnsentAction(one, false)"
        >打开并重新办理</RouterLink
      >
      <button v-else type="button" @click="sendOrDiscardUnsentAction(one, true)">立即发出</button>
      <button type="button" @click="sendOrDiscardUnsentAction(one, false)">放弃发出</button>
    </p>
  </section>
</template>

<style scoped>
.held {
  position: fixed;
  left: 50%;
  bottom: 20px;
  transform: translateX(-50%);
  z-index: 30;
  width: max-content;
  max-width: calc(100vw - 32px);
  max-height: 45vh;
  overflow-y: auto;
  border-radius: var(--radius-panel);
  box-shadow: 0 8px 32px rgb(23 33 43 / 0.25);
}
.line {
  display: flex;
  align-items: center;
  flex-wrap: wrap;
  gap: 4px 16px;
  padding: 8px 10px 8px 18px;
  background: #1d2a35;
  color: #fff;
}
.line + .line {
  border-top: 1px solid #3b4a57;
}
.what {
  flex: 1 1 auto;
  overflow-wrap: anywhere;
}
.soft {
  color: #c5d0d9;
  font-size: 13px;
}
.bad {
  background: var(--bad-soft);
  color: var(--bad);
}
.warn {
  background: var(--warn-soft);
  color: var(--warn);
}
button {
  height: 32px;
  min-width: 84px;
  padding: 0 12px;
  border: 1px solid currentColor;
  border-radius: var(--radius);
  background: none;
  cursor: pointer;
}
.line a {
  color: inherit;
}
kbd {
  font: 11px/16px var(--sans);
  padding: 0 5px;
  margin-left: 8px;
  border: 1px solid currentColor;
  border-radius: 3px;
}
</style>
