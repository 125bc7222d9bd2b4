<script setup lang="ts">
import { computed, nextTick, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import EmptyState from '../../common/EmptyState.vue'
import { sendAttemptCount } from '../../common/pending-actions'
import { getDataOrThrow } from '../../common/client'
import { useLoad } from '../../common/use-load'
import { bank } from '../api-client'
import ActionButtons from '../ui/ActionButtons.vue'
import { sendAction } from '../ui/send-action'
import type { PageAction, Values } from '../ui/types'
import ScanUploadProgress from '../seals/ScanUploadProgress.vue'
import MotionCard from './MotionCard.vue'
import { FOLLOW_S } from './motions'

/**
 * Lists the bank's motions in this suit, with the forms for drafting new ones. The URL parameter
 * `?motion=KIND` opens a form. A change of `reloadTrigger` reloads the list.
 */
const props = defineProps<{ reference: string; loan: string; reloadTrigger?: unknown }>()
const emit = defineEmits<{ changed: [] }>()
const route = useRoute()
const router = useRouter()

const { data, error, reload, startPolling } = useLoad(() =>
  getDataOrThrow(
    bank.GET('/api/suits/{id}/motions', { params: { path: { id: props.reference } } }),
  ),
)
const motions = computed(() => data.value?.motions ?? [])
const offers = computed(() => data.value?.offers ?? [])
const COURT_S = 30
startPolling(
  FOLLOW_S,
  () =>
    motions.value.some((motion) => motion.state === 'sending') ||
    !!data.value?.piles.some((pile) => !pile.is_done),
)
startPolling(COURT_S)
watch([() => props.reference, () => props.reloadTrigger, sendAttemptCount], reload)
const states = computed(() => data.value && motions.value.map((m) => m.state + m.version).join())
watch(states, (_, before) => before !== undefined && emit('changed'))

/* --- Drafting a new motion -------------------------------------------------------------------- */

const panel = ref<HTMLElement>()
const forms = ref<InstanceType<typeof ActionButtons>>()
const acts = computed(() => offers.value.flatMap((offer) => offer.act ?? offer.missing_day ?? []))
const kind = ref('')
const wanted = computed(() => offers.value.find((offer) => offer.kind === kind.value))
/**
 * Increases each time the user follows a link that opens a motion form. It is the Vue key of the
 * forms, so they are all reset first.
 */
const formResetKey = ref(0)

const openForm = async (wantedKind: string) => {
  kind.value = wantedKind
  formResetKey.value++
  await nextTick()
  const act = wanted.value?.act ?? wanted.value?.missing_day
  if (act) await forms.value?.toggleFormOrRunAction(act)
  panel.value?.scrollIntoView({ block: 'nearest' })
}
/** Once the missing day is saved, the motion's own form follows. */
const supplyDay = async (motionKind: string, action: PageAction, values: Values) => {
  await sendAction(`/api/suits/${props.loan}/days`, action, values)
  await reload()
  await openForm(motionKind)
  emit('changed')
}
const draftMotion = async (action: PageAction, values: Values) => {
  const waiting = offers.value.find((offer) => offer.missing_day?.key === action.key)
  if (waiting) return supplyDay(waiting.kind, action, values)
  const { says } = await sendAction(`/api/suits/${props.reference}/motions`, action, values)
  await reload()
  return says
}
/**
 * Opens the form for the kind of motion that the URL names in `?motion=`. It then removes that
 * parameter, so that the same link works again.
 */
const openMotionFormFromUrl = async () => {
  const { motion, ...query } = route.query
  if (!data.value || typeof motion !== 'string') return
  await router.replace({ query: { ...query, view: 'course' } })
  await openForm(motion)
}
watch([data, () => route.query.motion], openMotionFormFromUrl)
</script>

<template>
  <section
    v-if="error || motions.length || acts.length || wanted?.why"
    ref="panel"
    class="panel"
    aria-label="向法院申请"
  >
    <EmptyState v-if="error" kind="error" title="申请加载失败" :says="error">
      <el-button size="small" @click="reload">重试</el-button>
    </EmptyState>
    <div class="new">
      <h2>向法院申请</h2>
      <p v-if="wanted?.why && !wanted.missing_day" class="urgent" role="alert">
        暂无法起草{{ wanted.title }}。{{ wanted.why }}
        <RouterLink v-if="kind === 'amendment'" :to="`/loans/${loan}?back=/suits/${reference}`"
          >查看并更正记录</RouterLink
        >
      </p>
      <ActionButtons
        ref="forms"
        :key="formResetKey"
        small
        place="tab"
        :acts="acts"
        :run="draftMotion"
      />
    </div>
    <ScanUploadProgress v-if="data?.piles.length" class="piles" :piles="data.piles" />
    <MotionCard v-for="motion in motions" :key="motion.reference" :motion="motion" @done="reload" />
  </section>
</template>

<style scoped>
.new {
  display: grid;
  grid-template-columns: 74px minmax(0, 1fr);
  gap: 10px;
  padding: 12px 20px;
}
h2 {
  font-size: var(--t-body);
}
h2 ~ * {
  grid-column: 2;
}
.new:not(:last-child) {
  border-bottom: 1px solid var(--line);
}
.panel:has(> .new:only-child > h2 + .acts:empty) {
  display: none;
}
.piles {
  padding: 0 16px;
}
</style>
