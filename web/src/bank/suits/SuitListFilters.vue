<script setup lang="ts">
import { computed } from 'vue'
import { STAGES } from '../../common/case-states'
import OfficerFilter from '../officers/OfficerFilter.vue'
import { shortCourtName, type SuitListRow } from './rows'
import { WHOLE_TAB, type SuitListFilter } from './url-filter'
import { NO_BATCH, RECOVERIES, VIEWS, isInStage } from './views'

/** The list's filters. `rows` are the tab's rows in all stages. */
const props = defineProps<{
  filter: SuitListFilter
  rows: SuitListRow[]
  branches: string[]
  courts: string[]
  batches?: { name: string }[]
}>()
const emit = defineEmits<{ change: [changes: Partial<SuitListFilter>] }>()

const stages = computed(() => {
  const there = new Map(props.rows.map((row) => [row.stage, row.stageName]))
  const names = new Map([
    ['any', '全部案件'],
    ['stopped', '欠款待核定'],
    ['undated', '日期不详'],
    ['untold', '待告知执行法院'],
    ...[...there].sort(([a], [b]) => STAGES.indexOf(a) - STAGES.indexOf(b)),
  ])
  if (!names.has(props.filter.stage)) names.set(props.filter.stage, '所选阶段')
  return [...names].flatMap(([value, name]) => {
    const n = props.rows.filter((row) => isInStage(row, value)).length
    return value && (n || value === props.filter.stage)
      ? { value, label: `${name}（${n} 件）` }
      : []
  })
})
type Option = { value: string | number; label?: string }
type Select = [key: keyof SuitListFilter, name: string, options: Option[]]
/** These are offered under 更多条件, and get a field of their own once they are chosen. */
const FURTHER: Select[] = [
  [
    'recovered',
    '已收回',
    Object.entries(RECOVERIES).map(([value, { name }]) => ({ value, label: name })),
  ],
  ['within', '截止日期', [7, 30, 90].map((value) => ({ value, label: `${value} 天内到期` }))],
]
const selects = computed((): Select[] => [
  ['court', '法院', props.courts.map((value) => ({ value, label: shortCourtName(value) }))],
  ['idle', '最近进展', [1, 3, 6, 12].map((value) => ({ value, label: `${value} 个月无进展` }))],
  ['stage', '案件阶段', stages.value],
  ['batch', '批次', props.batches?.map(({ name }) => ({ value: name || NO_BATCH })) ?? []],
  ['branch', '支行', props.branches.length > 1 ? props.branches.map((value) => ({ value })) : []],
  ...FURTHER.filter(([key]) => props.filter[key]),
])
const SELECTIONS = VIEWS.filter((view) => view.isFilter)
const selection = computed(() => SELECTIONS.find(({ key }) => key === props.filter.view)?.key)
const FURTHER_OPTIONS = FURTHER.flatMap(([key, , options]) =>
  options.map(({ value, label }) => ({ label: label!, change: { [key]: value } })),
)
const chooseFurther = (chosen = 'all') => {
  const option = FURTHER_OPTIONS.find(({ label }) => label === chosen)
  emit('change', option?.change ?? { ...WHOLE_TAB, view: chosen })
}
</script>

<template>
  <div class="bar no-print">
    <el-input
      :model-value="filter.q"
      clearable
      placeholder="借款人、合同号、案号、备注"
      aria-label="借款人或合同号、案号、法院"
      @update:model-value="(text: string) => emit('change', { q: text.trim() })"
    />
    <el-select
      v-for="[key, name, options] in selects.filter((one) => one[2].length)"
      :key="key"
      :class="key"
      :model-value="filter[key] || undefined"
      clearable
      :placeholder="name"
      :aria-label="name"
      @update:model-value="(value: unknown) => emit('change', { [key]: value ?? '' })"
    >
      <el-option v-for="option in options" :key="option.value" v-bind="option" />
    </el-select>
    <OfficerFilter
      :model-value="filter.officer"
      @update:model-value="(officer) => emit('change', { officer })"
    />
    <el-select
      :model-value="selection"
      clearable
      placeholder="更多条件"
      aria-label="更多条件"
      @update:model-value="chooseFurther"
    >
      <el-option v-for="{ label } in FURTHER_OPTIONS" :key="label" :value="label" />
      <el-option v-for="{ key, name } in SELECTIONS" :key="key" :value="key" :label="name" />
    </el-select>
  </div>
</template>

<style scoped>
.bar {
  gap: 8px;
  border-top: 1px solid var(--line);
}
.el-select {
  width: 124px;
}
.el-input {
  width: 224px;
}
.court,
.idle {
  width: 144px;
}
.stage,
.batch {
  width: 164px;
}
</style>
