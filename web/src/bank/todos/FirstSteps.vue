<script setup lang="ts">
import { computed } from 'vue'
import { getDataOrThrow } from '../../common/client'
import EmptyState from '../../common/EmptyState.vue'
import { useLoad } from '../../common/use-load'
import { bank } from '../api-client'
import OperatorDuties from './OperatorDuties.vue'

/** Notices about missing data, and one line with the first steps and the operator's duties. */
const PAGES: Record<string, string> = {
  settings: '/settings',
  hotline: '/settings',
  import: '/suits/import',
}
const POLL_S = 10

const loaded = useLoad(() => getDataOrThrow(bank.GET('/api/first-steps')))
const { data } = loaded
/** The steps without a page are the operator's, and stand among his duties. */
const steps = computed(() => data.value?.steps.filter(({ key }) => PAGES[key]) ?? [])
loaded.startPolling(POLL_S, () => !!(steps.value.length || data.value?.duties.length))
</script>

<template>
  <EmptyState
    v-for="{ key, title, says } in data?.notices"
    :key="key"
    class="panel notice"
    kind="partial"
    :title="title"
    :says="says"
  />
  <div v-if="data" class="first no-print">
    <section v-if="steps.length" class="panel steps" aria-label="开始使用">
      开始使用：
      <RouterLink v-for="step in steps" :key="step.key" :to="PAGES[step.key]!" :title="step.says">{{
        step.title
      }}</RouterLink>
    </section>
    <OperatorDuties :page="data" @changed="loaded.reload()" />
  </div>
</template>

<style scoped>
.first {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 0 8px;
}
.notice {
  margin-bottom: var(--s3);
}
.first > * {
  flex: 1 1 auto;
  margin-bottom: var(--s3);
}
.steps {
  display: flex;
  flex-wrap: wrap;
  gap: 2px 12px;
  padding: 8px 16px;
}
</style>
