<script setup lang="ts">
import { computed, nextTick, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import EmptyState from '../../common/EmptyState.vue'
import { sendAttemptCount } from '../../common/pending-actions'
import { getDataOrThrow } from '../../common/client'
import { useLoad } from '../../common/use-load'
import { bank } from '../client'
import ActionButtons from '../ui/ActionButtons.vue'
import { sendAction } from '../ui/send-action'
import type { Action, Values } from '../ui/types'
import ScanBatches from '../seals/ScanBatches.vue'
import MotionCard from './MotionCard.vue'
import { FOLLOW_S } from './motions'

/**
 * The bank's motions in this suit, and the forms for new ones. `?motion=KIND` opens a form. A
 * change of `seen` triggers a reload.
 */
const props = defineProps<{ reference: string; loan: string; seen?: unknown }>()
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
watch([() => props.reference, () => props.seen, sendAttemptCount], reload)
const states = computed(() => data.value && motions.value.map((m) => m.state + m.version).join())
watch(states, (_, before) => before !== undefined && emit('changed'))

/* --- Drafting a new motion -------------------------------------------------------------------- */

const panel = ref<HTMLElement>()
const forms = ref<InstanceType<typeof ActionButtons>>()
const acts = computed(() => offers.value.flatMap((offer) => offer.act ?? []))
const kind = ref('')
const wanted = computed(() => offers.value.find((offer) => offer.kind === kind.value))
/** Counts the followed `?motion=` links, so that each one starts with all forms closed. */
const links = ref(0)

const draft = async (act: Action, values: Values) => {
  const { says } = await sendAction(`/api/suits/${props.reference}/motions`, act, values)
  await reload()
  return says
}
/** Opens the form in `?motion=` and removes the parameter, so that the same link works again. */
const openWanted = async () => {
  const { motion, ...query } = route.query
  if (!data.value || typeof motion !== 'string') return
  await router.replace({ query: { ...query, view: 'course' } })
  kind.value = motion
  links.value++
  await nextTick()
  if (wanted.value?.act) await forms.value?.start(wanted.value.act)
  panel.value?.scrollIntoView({ block: 'nearest' })
}
watch([data, () => route.query.motion], openWanted)
</script>

<template>
  <section
    v-if="error || motions.length || acts.length || wanted?.why"
    ref="panel"
    class="panel"
    aria-label="向法院申请"
  >
    <div class="bar"><h2>向法院申请</h2></div>
    <EmptyState v-if="error" kind="error" title="申请加载失败" :says="error">
      <el-button size="small" @click="reload">重试</el-button>
    </EmptyState>
    <div v-if="acts.length || wanted?.why" class="new no-print">
      <p v-if="wanted?.why" class="urgent" role="alert">
        暂无法起草{{ wanted.title }}。{{ wanted.why }}
        <RouterLink v-if="kind === 'amendment'" :to="`/loans/${loan}?back=/suits/${reference}`"
          >查看并更正记录</RouterLink
        >
      </p>
      <ActionButtons ref="forms" :key="links" small :acts="acts" :run="draft" />
    </div>
    <ScanBatches v-if="data?.piles.length" class="piles" :piles="data.piles" />
    <MotionCard v-for="motion in motions" :key="motion.reference" :motion="motion" @done="reload" />
  </section>
</template>

<style scoped>
.new {
  display: grid;
  gap: 10px;
  padding: 12px 16px;
}
.new:not(:last-child) {
  border-bottom: 1px solid var(--line);
}
.piles {
  padding: 0 16px;
}
</style>
