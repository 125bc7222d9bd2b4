<script setup lang="ts">
import { computed } from 'vue'
import TypedValue from './TypedValue.vue'
import type { Field, Question, Sheet } from './types'

/** The fields that a sheet lacks. Each takes one value for all rows, or a column, or stays unknown. */
const props = defineProps<{ sheet: Sheet; fields: Field[]; isFixed: boolean }>()
const emit = defineEmits<{ change: [sheet: Sheet] }>()
const ORIGINS = { chosen: '', guessed: '取自表格标题，请核对', remembered: '沿用上次的回答' }
const [VALUE, COLUMN] = ['value:', 'column:']

const unusedColumns = computed(() =>
  props.sheet.columns.filter(({ use }) => use === 'text').map(({ heading }) => heading),
)
const otherFields = computed(() =>
  props.fields.filter(
    ({ value }) =>
      !props.sheet.columns.some(({ use }) => use === value) &&
      !props.sheet.questions.some(({ field }) => field === value),
  ),
)
const optionOf = (q: Question) => q.options.find(({ value }) => value === q.value)
const typedOf = (q: Question) => (optionOf(q) ? '' : (q.value ?? ''))
const chosenOf = (q: Question) => (q.column ? COLUMN + q.column : VALUE + (q.value ?? ''))
const describe = (q: Question) =>
  q.column ? `同“${q.column}”列` : (optionOf(q)?.label ?? (q.value || '不详'))

const answer = (q: Question, value: string, column = '') => {
  const answered: Question = { ...q, value, column, origin: 'chosen', fault: undefined }
  const questions = props.sheet.questions.map((other) => (other === q ? answered : other))
  emit('change', { ...props.sheet, questions })
}
/** A column that had no use becomes the field's own. */
const choose = (q: Question, event: Event) => {
  const chosen = (event.target as HTMLSelectElement).value
  if (chosen.startsWith(VALUE)) return answer(q, chosen.slice(VALUE.length))
  const heading = chosen.slice(COLUMN.length)
  if (q.columns.includes(heading)) return answer(q, '', heading)
  const columns = props.sheet.columns.map((one) =>
    one.heading === heading ? { ...one, use: q.field, needs_confirmation: true } : one,
  )
  emit('change', { ...props.sheet, columns })
}
const addField = (event: Event) => {
  const select = event.target as HTMLSelectElement
  const { value: field, label } = otherFields.value.find(({ value }) => value === select.value)!
  const added: Question = { field, label, if_unknown: '', options: [], columns: [] }
  select.value = ''
  emit('change', {
    ...props.sheet,
    questions: [...props.sheet.questions, { ...added, origin: 'chosen' }],
  })
}
</script>

<template>
  <table v-if="sheet.questions.length" class="sheet rows" aria-label="表中没有的项目">
    <thead>
      <tr>
        <th class="heading">表中没有的项目</th>
        <th>导入为</th>
        <th class="follows">说明</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="q in sheet.questions" :key="q.field">
        <th scope="row">{{ q.label }}</th>
        <td v-if="isFixed" translate="no">{{ describe(q) }}</td>
        <td v-else>
          <select
            class="answer"
            :value="chosenOf(q)"
            :aria-label="`选择${q.label}`"
            @change="choose(q, $event)"
          >
            <option :value="VALUE">不详</option>
            <option v-if="typedOf(q)" :value="VALUE + q.value">全表相同</option>
            <optgroup v-if="q.options.length" label="全表相同">
              <option v-for="one in q.options" :key="one.value" :value="VALUE + one.value">
                {{ one.label }}
              </option>
            </optgroup>
            <optgroup label="取自表中的列" translate="no">
              <option
                v-for="heading in [...unusedColumns, ...q.columns]"
                :key="heading"
                :value="COLUMN + heading"
              >
                “{{ heading }}”列
              </option>
            </optgroup>
          </select>
          <TypedValue
            v-if="q.example !== undefined"
            :value="typedOf(q)"
            :label="`填写${q.label}`"
            :example="q.example"
            @finish="answer(q, $event)"
          />
        </td>
        <td v-if="q.fault" class="urgent">{{ q.fault }}</td>
        <td v-else-if="q.value || q.column" class="note">{{ ORIGINS[q.origin ?? 'chosen'] }}</td>
        <td v-else :class="sheet.missing.includes(q.label) ? 'urgent' : 'note'">
          {{ q.if_unknown && `不详的，${q.if_unknown}` }}
        </td>
      </tr>
    </tbody>
  </table>
  <div v-if="!isFixed && otherFields.length" class="remarks more">
    <select aria-label="补充其他项目" @change="addField">
      <option value="">补充其他项目</option>
      <option v-for="one in otherFields" :key="one.value" :value="one.value">
        {{ one.label }}
      </option>
    </select>
  </div>
</template>

<style scoped>
thead .heading {
  width: 19%;
}
thead .follows {
  width: 34%;
}
.rows tbody th,
.rows td {
  padding-block: 4px;
}
.answer {
  width: 200px;
}
.more {
  justify-items: start;
  padding-block: 4px;
}
</style>
