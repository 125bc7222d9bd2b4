<script setup lang="ts">
import { ref } from 'vue'
import EmptyState from '../../common/EmptyState.vue'
import { getDataOrThrow } from '../../common/client'
import { useLoad } from '../../common/use-load'
import { bank } from '../api-client'
import type { SuitListRow } from '../suits/rows'
import PageHeader from '../ui/PageHeader.vue'
import ProgressForm from './ProgressForm.vue'
import type { ProgressStep, ServedRow } from './table'

/** Loads the rows of one step for the chosen suits, and shows their table. */
const props = defineProps<{ step: ProgressStep; suits: SuitListRow[]; otherNames: string[] }>()
const emit = defineEmits<{ close: [says: string] }>()

/** Short requests keep the progress bar moving, and hold none of the server's threads for long. */
const SUITS_PER_REQUEST = 20
const claims = new Map(props.suits.map(({ key, suit }) => [key, suit?.total]))
const loaded = ref(0)
const { data, error, reload } = useLoad(async () => {
  const rows: ServedRow[] = []
  for (loaded.value = 0; loaded.value < claims.size;) {
    const references = [...claims.keys()].slice(loaded.value, loaded.value + SUITS_PER_REQUEST)
    const body = { references, step: props.step.key }
    rows.push(...(await getDataOrThrow(bank.POST('/api/progress-rows', { body }))).rows)
    loaded.value += references.length
  }
  return rows.map((row) => ({ ...row, claim: claims.get(row.reference) }))
})
scrollTo(0, 0)
</script>

<template>
  <PageHeader :title="`登记进展：${step.name}`">
    {{ suits.length }} 件案件。{{ step.says ?? data?.find((row) => row.act)?.act?.says }}
  </PageHeader>
  <ProgressForm
    v-if="data"
    :step="step"
    :rows="data"
    :other-names="otherNames"
    @close="emit('close', $event)"
  />
  <section v-else class="panel" aria-label="登记进展">
    <EmptyState v-if="error" kind="error" title="案件加载失败" :says="error">
      <el-button size="small" @click="reload">重试</el-button>
    </EmptyState>
    <p class="bar">
      <progress v-if="!error" :value="loaded" :max="suits.length" aria-label="已加载的件数" />
      <el-button text @click="emit('close', '')">返回列表</el-button>
    </p>
  </section>
</template>
