<script setup lang="ts">
import { computed } from 'vue'
import { getDataOrThrow } from '../../common/client'
import { useLoad } from '../../common/use-load'
import { bank } from '../api-client'
import OperatorDuties from './OperatorDuties.vue'

/** Leads a new bank through its first steps, below the operator's duties. */
const LINKS: Record<string, { to: string; name: string }> = {
  settings: { to: '/settings', name: '打开设置' },
  hotline: { to: '/settings', name: '打开设置' },
  import: { to: '/suits/import', name: '打开导入' },
}
const POLL_S = 10
/** These steps are the operator's, and so stand in the line of his duties. */
const DUTIES = ['backup', 'recovery_keys']

const loaded = useLoad(() => getDataOrThrow(bank.GET('/api/first-steps')))
const { data } = loaded
const steps = computed(() => data.value?.steps.filter(({ key }) => !DUTIES.includes(key)) ?? [])
loaded.startPolling(POLL_S, () => !!(steps.value.length || data.value?.duties.length))
</script>

<template>
  <OperatorDuties v-if="data" :page="data" @changed="loaded.reload()" />
  <section v-if="steps.length" class="panel" aria-label="开始使用">
    <h2 class="band">开始使用</h2>
    <ul>
      <li v-for="step in steps" :key="step.key">
        <b>{{ step.title }}</b>
        <span class="soft">{{ step.says }}</span>
        <RouterLink v-if="LINKS[step.key]" :to="LINKS[step.key]!.to">{{
          LINKS[step.key]!.name
        }}</RouterLink>
      </li>
    </ul>
  </section>
</template>

<style scoped>
li {
  display: grid;
  grid-template-columns: 140px minmax(0, 1fr) auto;
  gap: 12px;
  align-items: baseline;
  padding: 10px 16px;
  overflow-wrap: anywhere;
}
li + li {
  border-top: 1px solid var(--line);
}
@media (max-width: 700px) {
  li {
    grid-template-columns: minmax(0, 1fr);
    gap: 2px;
  }
}
</style>
