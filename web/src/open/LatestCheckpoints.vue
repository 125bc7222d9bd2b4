<script setup lang="ts">
import { computed } from 'vue'
import EmptyState from '../common/EmptyState.vue'
import type { components } from '../api/open'
import { useTranslations } from './language'

defineProps<{ chain: components['schemas']['Chain'] }>()
const translations = useTranslations()
const t = computed(() => translations.value.chainWords)
/** Converts a root hash from hex to base64, as checkpoints and certificates show it. */
const rootHashToBase64 = (hex: string) =>
  btoa(hex.replace(/../g, (byte) => String.fromCharCode(parseInt(byte, 16))))
</script>

<template>
  <section class="plain-table" tabindex="0" :aria-label="t.latest">
    <h2>{{ t.latest }}</h2>
    <EmptyState
      v-if="chain.latest.length === 0"
      kind="empty"
      :title="t.noLatest"
      :says="t.noLatestSays"
    />
    <template v-else>
      <table>
        <thead>
          <tr>
            <th class="right first">{{ t.height }}</th>
            <th>{{ t.when }}</th>
            <th class="right">{{ t.added }}</th>
            <th class="right">{{ t.signers }}</th>
            <th class="root">{{ t.root }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="x in chain.latest" :key="x.size">
            <td class="right num first">{{ translations.count(x.size) }}</td>
            <td class="num soft">{{ translations.moment(x.time) }}</td>
            <td class="right num">{{ translations.count(x.added) }}</td>
            <td class="right num">{{ x.signers }} / {{ chain.members.length || '–' }}</td>
            <td class="mono root" translate="no">{{ rootHashToBase64(x.root) }}</td>
          </tr>
        </tbody>
      </table>
      <p class="note">{{ t.total(chain.size) }}</p>
    </template>
  </section>
</template>

<style scoped>
.first {
  width: 90px;
  padding-right: 24px;
}
.root {
  padding-left: 24px;
  color: var(--ink-2);
}
.note {
  margin-top: 10px;
  font-size: 13px;
}
</style>
