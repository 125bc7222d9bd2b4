<script setup lang="ts">
import { computed, ref } from 'vue'
import EmptyState from '../common/EmptyState.vue'
import StatusBadge, { type Tone } from '../common/StatusBadge.vue'
import { useLoad } from '../common/use-load'
import TextWithUntranslatedNames from '../common/TextWithUntranslatedNames.vue'
import FingerprintLookup from './FingerprintLookup.vue'
import LatestCheckpoints from './LatestCheckpoints.vue'
import HourlyEntriesChart from './HourlyEntriesChart.vue'
import ChainMembers from './ChainMembers.vue'
import { rateLimitMessage } from './server-busy'
import { open } from './client'
import { useTranslations } from './language'
import { memberDisplayName, selfSigner } from './member-names'

/** The public status page: whether the chain runs, how fast, and which members are behind. */
const translations = useTranslations()
const t = computed(() => translations.value.chainWords)
const seen = ref(0)
const busy = ref('')
const { data: chain, error } = useLoad(async () => {
  const answer = await open.GET('/open/api/chain').catch(() => undefined)
  const data = answer?.data
  busy.value = rateLimitMessage(answer)
  if (!data) throw new Error('refused')
  seen.value = Date.now() / 1000
  return data
}, 10)

const lacksCourts = computed(
  () => !chain.value!.has_quorum && chain.value!.members.some((m) => m.state === 'silent'),
)
const isHeld = computed(() => lacksCourts.value || chain.value!.waiting_since > 0)
const state = computed((): { tone: Tone; word: string; says: string } => {
  const { state, average_ms, members } = chain.value!
  if (error.value) return { tone: 'wait', word: t.value.unknown, says: '' }
  if (state === 'starting') return { tone: 'info', word: t.value.starting, says: t.value.starts }
  if (chain.value!.is_held) return { tone: 'warn', word: t.value.stopped, says: t.value.holds }
  if (state === 'stopped') return { tone: 'bad', word: t.value.stopped, says: t.value.stops }
  if (isHeld.value) return { tone: 'warn', word: t.value.slow, says: t.value.waits }
  const { word, label } = translations.value.selfSigned
  if (selfSigner.value) return { tone: 'wait', word, says: label }
  if (members.length === 0) return { tone: 'wait', word: t.value.unknown, says: '' }
  const says = average_ms === null ? t.value.goesOn : t.value.fixedIn(average_ms)
  const isWhole = members.every((m) => m.state === 'level' || m.standing === 'removed')
  return { tone: isWhole ? 'ok' : 'warn', word: isWhole ? t.value.running : t.value.partly, says }
})
const says = computed(() => {
  const { members, needed, waiting_since } = chain.value!
  const names = (state: string) =>
    members.filter((m) => m.state === state).map((m) => memberDisplayName(m.name))
  const [behind, silent] = [names('behind'), names('silent')]
  const barred = members.filter((m) => m.standing === 'frozen' || m.standing === 'suspended')
  if (members.length === 0) return ''
  const effect = () => {
    if (lacksCourts.value) return t.value.affected(needed, members.length)
    if (waiting_since > 0) return t.value.unsigned(translations.value.moment(waiting_since))
    if (behind.length + silent.length === 0) return t.value.allLevel(members.length)
    return t.value.unaffected(needed, members.length)
  }
  return [
    behind.length > 0 ? t.value.behind(behind) : '',
    silent.length > 0 ? t.value.silent(silent) : '',
    barred.length > 0 ? t.value.barred(barred.map((m) => memberDisplayName(m.name))) : '',
    effect(),
  ]
    .filter((part) => part !== '')
    .join(translations.value.between)
})
const isMeasured = computed(() => chain.value!.hours.some((hour) => hour.added > 0))
</script>

<template>
  <div class="wrap">
    <EmptyState
      v-if="error"
      :kind="chain ? 'partial' : 'error'"
      :title="t.failed"
      :says="(chain ? t.old(translations.moment(seen)) + ' ' : '') + (busy || t.failedSays)"
    />
    <EmptyState v-else-if="!chain" kind="loading" />
    <template v-if="chain">
      <div class="lead" aria-live="polite">
        <h1>
          <StatusBadge :tone="state.tone" plain>{{ state.word }}</StatusBadge>{{ state.says }}
        </h1>
        <p class="soft"><TextWithUntranslatedNames :text="says" /></p>
      </div>
      <FingerprintLookup />
      <ChainMembers v-if="chain.members.length > 0" :chain="chain" />
      <HourlyEntriesChart v-if="isMeasured" :hours="chain.hours" />
      <LatestCheckpoints :chain="chain" />
    </template>
  </div>
</template>

<style scoped>
.wrap {
  max-width: 1120px;
  margin: 0 auto;
  padding: 36px 24px 64px;
  display: grid;
  gap: 32px;
  grid-template-columns: minmax(0, 1fr);
}
.lead h1 {
  font-size: 27px;
  display: flex;
  flex-wrap: wrap;
  gap: 0 14px;
}
.lead .mark {
  font-size: inherit;
  font-weight: 600;
  line-height: inherit;
}
.lead p {
  margin-top: 6px;
}
@media (max-width: 800px) {
  .wrap {
    padding: 20px 16px 40px;
  }
  .lead h1 {
    font-size: 22px;
  }
}
</style>
<style>
/* Tables on the public pages have no panel, and scroll sideways on narrow screens. */
.plain-table {
  overflow-x: auto;
}
.plain-table h2 {
  margin-bottom: 8px;
}
.plain-table table {
  font-size: 14px;
}
.plain-table th {
  color: var(--ink-3);
  font-size: 13px;
  white-space: nowrap;
}
.plain-table th,
.plain-table td {
  padding: 9px 16px 9px 0;
  border-bottom: 1px solid var(--line);
}
@media (max-width: 800px) {
  .plain-table td {
    white-space: nowrap;
  }
}
</style>
