<script setup lang="ts">
import { computed } from 'vue'
import { STAGES } from '../../common/case-states'
import OfficerFilter from '../officers/OfficerFilter.vue'
import { ANY_STAGE, STOPPED_STAGE, VIEWS, type SuitListFilter, type SuitListRow } from './rows'

/** The list's filters, and its tabs with their counts. */
const props = defineProps<{ rows: SuitListRow[] }>()
const filter = defineModel<SuitListFilter>({ required: true })

const WITHIN = [7, 30, 90]
const counts = computed(() => {
  const n: Record<string, number> = { all: props.rows.length }
  for (const row of props.rows) n[row.view] = (n[row.view] ?? 0) + 1
  return n
})
/** The options of the stage filter: each stage that some suit is in, and the selected stage. */
const stages = computed(() => {
  const there = new Map<string, { name: string; n: number }>()
  for (const { code, label } of props.rows.flatMap((row) => row.suit?.progress ?? []))
    there.set(code, { name: label, n: (there.get(code)?.n ?? 0) + 1 })
  const n = props.rows.filter((row) => row.suit).length
  const stopped = props.rows.filter((row) => row.suit?.owed?.stopped).length
  const offered = [
    { key: ANY_STAGE, name: '全部案件', n },
    ...(stopped ? [{ key: STOPPED_STAGE, name: '欠款待核定', n: stopped }] : []),
    ...STAGES.flatMap((key) => (there.has(key) ? [{ key, ...there.get(key)! }] : [])),
  ]
  const { stage } = filter.value
  const isEmptied = stage && !offered.some(({ key }) => key === stage)
  return isEmptied ? [...offered, { key: stage, name: '所选阶段', n: 0 }] : offered
})
const branches = computed(() => [...new Set(props.rows.map((row) => row.branch))].filter(Boolean))
const updateFilter = (changes: Partial<SuitListFilter>) =>
  (filter.value = { ...filter.value, ...changes })
</script>

<template>
  <div class="views">
    <div class="tabs" role="group" aria-label="贷款和案件分类">
      <button
        v-for="view in VIEWS"
        :key="view.key"
        type="button"
        :class="{ on: filter.view === view.key, first: view.key === 'filing' }"
        :aria-pressed="filter.view === view.key"
        @click="updateFilter({ view: view.key, stage: '' })"
      >
        {{ view.name }} <b class="num">{{ counts[view.key] ?? 0 }}</b>
      </button>
    </div>
    <div class="filters no-print">
      <el-input
        :model-value="filter.text"
        clearable
        placeholder="借款人或合同号"
        aria-label="借款人或合同号"
        @update:model-value="(text: string) => updateFilter({ text: text.trim() })"
      />
      <el-select
        class="stage"
        :model-value="filter.stage"
        clearable
        placeholder="案件阶段"
        aria-label="案件阶段"
        :empty-values="['']"
        @update:model-value="(stage: string) => updateFilter({ view: 'all', stage: stage ?? '' })"
      >
        <el-option
          v-for="stage in stages"
          :key="stage.key"
          :value="stage.key"
          :label="`${stage.name}（${stage.n} 件）`"
        />
      </el-select>
      <el-select
        v-if="branches.length > 1"
        :model-value="filter.branch"
        clearable
        placeholder="全部支行"
        aria-label="支行"
        :empty-values="['']"
        @update:model-value="(branch: string) => updateFilter({ branch: branch ?? '' })"
      >
        <el-option v-for="branch in branches" :key="branch" :value="branch" />
      </el-select>
      <OfficerFilter
        :model-value="filter.officer"
        @update:model-value="(officer) => updateFilter({ officer })"
      />
      <el-select
        :model-value="filter.within"
        clearable
        placeholder="最早届满"
        aria-label="最早届满"
        :empty-values="[0]"
        :value-on-clear="0"
        @update:model-value="(within: number) => updateFilter({ within })"
      >
        <el-option v-for="days in WITHIN" :key="days" :value="days" :label="`${days} 天内到期`" />
      </el-select>
    </div>
  </div>
</template>

<style scoped>
.views {
  border-bottom: 1px solid var(--line);
}
.tabs {
  display: flex;
  padding: 0 8px;
  border-bottom: 1px solid var(--line);
  overflow-x: auto;
}
.tabs button {
  border: 0;
  background: none;
  padding: 0 14px;
  height: 46px;
  cursor: pointer;
  border-bottom: 3px solid transparent;
  color: var(--ink-2);
  white-space: nowrap;
}
.tabs b {
  font-weight: 500;
  color: var(--ink-3);
  margin-left: 2px;
}
.tabs .on {
  border-color: var(--brand);
  color: var(--brand-dark);
  font-weight: 600;
}
.tabs .first {
  margin-left: var(--s5);
}
.filters {
  display: flex;
  flex-wrap: wrap;
  gap: 8px;
  align-items: center;
  padding: 8px 18px;
}
.filters .el-input {
  width: 190px;
}
.filters .el-select {
  width: 130px;
}
.filters .stage {
  width: 180px;
}
</style>
