<script setup lang="ts">
import { computed } from 'vue'
import StatusBadge, { type Tone } from '../common/StatusBadge.vue'
import type { components } from '../api/open'
import { useTranslations } from './language'
import { memberDisplayName } from './member-names'

const props = defineProps<{ chain: components['schemas']['Chain'] }>()
const translations = useTranslations()
const t = computed(() => translations.value.chainWords)
const TONES: Record<string, Tone> = { level: 'ok', behind: 'warn', silent: 'warn' }
/**
 * Returns a chain member's status badge. It normally shows the state of the member's node. If the
 * node responds but the membership is not active (suspended, for example), it shows the membership
 * status instead.
 */
const memberStatusBadge = (m: components['schemas']['Member']): { tone: Tone; word: string } =>
  m.standing === 'active' || m.state === 'silent'
    ? { tone: TONES[m.state]!, word: t.value.memberState[m.state] }
    : { tone: 'warn', word: t.value.standing[m.standing] }
const formatEntriesBehind = (memberLogSize: number) =>
  translations.value.count(Math.max(0, props.chain.size - memberLogSize))
</script>

<template>
  <section class="plain-table" tabindex="0" :aria-label="t.members">
    <h2>{{ t.members }}</h2>
    <table>
      <thead>
        <tr>
          <th>{{ t.member }}</th>
          <th class="right">{{ t.size }}</th>
          <th class="right wide">{{ t.behindBy }}</th>
          <th class="right">{{ t.lastSigned }}</th>
          <th>{{ t.state }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="m in chain.members" :key="m.name">
          <td translate="no">{{ memberDisplayName(m.name) }}</td>
          <template v-if="m.size > 0">
            <td class="right num">{{ translations.count(m.size) }}</td>
            <td class="right num wide">{{ formatEntriesBehind(m.size) }}</td>
            <td class="right num">{{ translations.moment(m.time) }}</td>
          </template>
          <template v-else>
            <td colspan="2" class="right soft">{{ t.notSeen }}</td>
            <td class="wide"></td>
          </template>
          <td>
            <StatusBadge :tone="memberStatusBadge(m).tone" plain>{{
              memberStatusBadge(m).word
            }}</StatusBadge>
            <span v-if="m.silent_since > 0" class="soft since">
              {{ t.since(translations.moment(m.silent_since)) }}
            </span>
          </td>
        </tr>
      </tbody>
    </table>
  </section>
</template>

<style scoped>
.since {
  margin-left: 8px;
  font-size: 13px;
}
@media (max-width: 500px) {
  .wide {
    display: none;
  }
  .since {
    display: block;
    margin-left: 0;
  }
}
</style>
