<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import SheetDebt from './SheetDebt.vue'
import SheetQuestions from './SheetQuestions.vue'
import { isDebtPart, withoutOutdatedSum } from './debt-parts'
import type { Column, Sheet, Survey } from './types'

/** One sheet of the upload: its questions, its debt, and what each of its columns means. */
const props = defineProps<{ sheet: Sheet; kinds: Survey['kinds']; isFixed: boolean }>()
const emit = defineEmits<{ change: [sheet: Sheet] }>()
const OTHER_USES = [
  { value: 'text', label: '存为备注' },
  { value: 'none', label: '不导入' },
]
const ORIGINS = { template: '', chosen: '', guessed: '系统推测', remembered: '沿用上次的选择' }

const kind = computed(() => props.kinds.find(({ value }) => value === props.sheet.kind))
const fields = computed(() => kind.value?.fields ?? [])
const labelOf = (use: string) =>
  [...fields.value, ...OTHER_USES].find(({ value }) => value === use)?.label ?? use
const unitsOf = (column: Column) => fields.value.find(({ value }) => value === column.use)?.units
const unitOf = (column: Column) =>
  unitsOf(column)?.find(({ value }) => value === column.unit)?.label
const valueOf = (event: Event) => (event.target as HTMLSelectElement).value
const hasOwnTick = (column: Column) =>
  !!column.doubt || (!!unitsOf(column) && !isDebtPart(props.kinds, props.sheet, column))
const changeSheet = (sheet: Sheet) =>
  emit('change', withoutOutdatedSum(props.kinds, props.sheet, sheet))

/** Without columns, the server guesses them anew for the kind. */
const chooseKind = (event: Event) =>
  emit('change', {
    ...props.sheet,
    kind: valueOf(event),
    columns: [],
    missing: [],
    questions: [],
    debt: undefined,
  })
const isAmount = (use?: string) => fields.value.some((one) => one.value === use && one.is_amount)
const addendsOf = (column: Column) =>
  props.sheet.columns
    .filter((other) => other !== column && other.use === column.use && isAmount(column.use))
    .map(({ heading }) => `“${heading}”`)
    .join('')
/** Amounts are added. Any other field has one column, so the one that had it is kept as text. */
const changeColumn = (column: Column, change: Partial<Column>) => {
  const isTaken = (other: Column) =>
    other.use === change.use && other.use !== 'none' && !isAmount(change.use)
  const columns = props.sheet.columns.map((other): Column => {
    if (other === column) return { ...other, ...change }
    return isTaken(other) ? { ...other, use: 'text', unit: undefined } : other
  })
  changeSheet({ ...props.sheet, columns })
}
const chooseUse = (column: Column, use: string) =>
  changeColumn(column, { use, unit: undefined, doubt: undefined, needs_confirmation: true })
const chooseUnit = (column: Column, unit: string) =>
  changeColumn(column, { unit, needs_confirmation: false })

/** Recognised columns are folded, apart from amounts. One that has been shown stays in its place. */
const isUnfolded = ref(false)
const shown = ref(new Set<string>())
const isOpen = (column: Column) =>
  column.use === 'text'
    ? column.origin !== 'remembered' || !!column.resembles
    : isAmount(column.use) || column.needs_confirmation || !!column.doubt
watch(
  () => props.sheet.columns,
  (columns, before) => {
    const wasMemo = ({ heading }: Column) =>
      before?.some((c) => c.heading === heading && c.use === 'text')
    for (const column of columns.filter(isOpen))
      if (column.use !== 'text' || !wasMemo(column)) shown.value.add(column.heading)
  },
  { immediate: true },
)
const folded = computed(() => props.sheet.columns.filter((c) => !shown.value.has(c.heading)))
const listed = computed(() => {
  const open = props.sheet.columns.filter((c) => shown.value.has(c.heading))
  return isUnfolded.value ? props.sheet.columns : open
})
const describe = ({ heading, use }: Column) =>
  heading === labelOf(use) ? heading : `${heading}（${labelOf(use)}）`
</script>

<template>
  <section class="panel import-part" :aria-label="`工作表${sheet.name}`">
    <div class="bar">
      <h2>
        <span translate="no">{{ sheet.name || '表格' }}</span>
        <span v-if="sheet.rows !== undefined" class="note count">{{ sheet.rows }} 行</span>
      </h2>
      <span v-if="isFixed">{{ kind?.label ?? '不导入' }}</span>
      <label v-else>
        本表内容
        <select :value="sheet.kind" @change="chooseKind">
          <option v-for="one in kinds" :key="one.value" :value="one.value">{{ one.label }}</option>
          <option value="none">不导入</option>
        </select>
      </label>
    </div>
    <div v-if="!kind" class="remarks">
      <p class="soon">本表不会导入。</p>
      <p class="note" translate="no">{{ sheet.columns.map((c) => c.heading).join('、') }}</p>
    </div>
    <template v-else>
      <SheetQuestions :sheet="sheet" :fields="fields" :is-fixed="isFixed" @change="changeSheet" />
      <SheetDebt
        v-if="sheet.debt"
        :sheet="sheet"
        :debt="sheet.debt"
        :fields="fields"
        :is-fixed="isFixed"
        @change="changeSheet"
      />
      <p v-if="sheet.unit_doubt" class="remarks soon">{{ sheet.unit_doubt }}</p>
    </template>
    <table v-if="kind && listed.length" class="sheet rows">
      <thead>
        <tr>
          <th class="heading">表中的列</th>
          <th>前三个值</th>
          <th class="use">导入为</th>
          <th class="unit">单位</th>
        </tr>
      </thead>
      <tbody>
        <tr
          v-for="column in listed"
          :key="column.letters"
          :class="{ open: hasOwnTick(column) && column.needs_confirmation }"
        >
          <th scope="row" translate="no">
            <span class="note letters">{{ column.letters }}</span>{{ column.heading }}
          </th>
          <td class="soft" translate="no">
            <span v-for="(value, i) in column.values" :key="i" class="value">{{ value }}</span>
          </td>
          <td>
            <template v-if="isFixed">{{ labelOf(column.use) }}</template>
            <select
              v-else
              :value="column.use"
              :aria-label="`“${column.heading}”导入为`"
              @change="chooseUse(column, valueOf($event))"
            >
              <option v-for="one in OTHER_USES" :key="one.value" :value="one.value">
                {{ one.label }}
              </option>
              <option v-for="one in fields" :key="one.value" :value="one.value">
                {{ one.label }}
              </option>
            </select>
            <span v-if="column.heading === sheet.debt?.total" class="note origin">用于核对</span>
            <p v-else-if="column.resembles" class="note soon">
              如果是“{{ column.resembles }}”，请改选；备注不参与计算
            </p>
            <p v-else-if="column.doubt" class="note soon">{{ column.doubt }}</p>
            <p v-else-if="addendsOf(column)" class="note soon">与{{ addendsOf(column) }}相加</p>
            <span v-else-if="column.use !== 'text'" class="note origin">{{
              ORIGINS[column.origin]
            }}</span>
          </td>
          <td>
            <template v-if="isFixed">{{ unitOf(column) }}</template>
            <template v-else>
              <select
                v-if="unitsOf(column)"
                :value="column.unit"
                :aria-label="`“${column.heading}”的单位`"
                @change="chooseUnit(column, valueOf($event))"
              >
                <option v-for="one in unitsOf(column)" :key="one.value" :value="one.value">
                  {{ one.label }}
                </option>
              </select>
              <label v-if="hasOwnTick(column)" class="confirm nowrap">
                <input
                  type="checkbox"
                  :checked="!column.needs_confirmation"
                  :aria-label="`已核对“${column.heading}”`"
                  @change="changeColumn(column, { needs_confirmation: !column.needs_confirmation })"
                />
                已核对
              </label>
            </template>
            <p v-if="column.stated_unit" class="note">表中注明：{{ column.stated_unit }}</p>
          </td>
        </tr>
      </tbody>
    </table>
    <div v-if="kind && folded.length" class="remarks folded">
      <button
        type="button"
        class="link"
        :aria-expanded="isUnfolded"
        @click="isUnfolded = !isUnfolded"
      >
        {{ isUnfolded ? '收起' : '展开' }}已识别的 {{ folded.length }} 列
      </button>
      <p v-if="!isUnfolded" class="note" translate="no">{{ folded.map(describe).join('、') }}</p>
    </div>
  </section>
</template>

<style scoped>
thead .heading {
  width: 19%;
}
thead .use,
thead .unit {
  width: 26%;
}
.rows tbody th {
  white-space: normal;
}
.rows tbody th,
.rows td {
  padding-block: 4px;
}
.count,
.origin,
.confirm {
  margin-left: 8px;
}
.origin {
  display: inline-block;
}
.folded {
  justify-items: start;
  border-top: 1px solid var(--line);
}
.letters {
  display: inline-block;
  min-width: 24px;
}
.value {
  display: inline-block;
}
.value:not(:last-child) {
  margin-right: 8px;
  padding-right: 8px;
  border-right: 1px solid var(--line-strong);
}
.open {
  background: var(--warn-soft);
}
</style>
