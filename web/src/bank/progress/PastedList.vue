<script setup lang="ts">
import { computed, useId } from 'vue'
import { describeRow, nameOf, type ProgressTable } from './table'

/** Takes a pasted list. It shows how each column was read, and each line that has found no row. */
const props = defineProps<{ table: ProgressTable }>()
const { pasted, list } = props.table
const id = useId()
const fields = props.table.columns.filter(({ kind }) => kind !== 'file')
const open = computed(() => list.value.lines.filter((line) => line.why || line.candidates))
const matched = computed(() => list.value.lines.filter((line) => line.rows.length).length)
const denied = computed(
  () => list.value.lines.filter((line) => line.rows.length && line.denial).length,
)
const chosen = (event: Event) => (event.target as HTMLSelectElement).value
const chooseField = (column: number, key: string) => {
  for (const [other, { field }] of list.value.columns.entries())
    if (key && field === key) pasted.chosenFields[other] = ''
  pasted.chosenFields[column] = key
}
</script>

<template>
  <div role="group" aria-label="清单" class="list">
    <h2>
      <label :for="id">粘贴清单</label>
      <span class="note">每行写有被告、合同编号或案号即可，顺序不限</span>
    </h2>
    <textarea :id="id" v-model="pasted.text" rows="3" wrap="off" spellcheck="false" />
    <p v-if="list.refusal" class="urgent" role="alert">{{ list.refusal }}</p>
    <template v-else-if="list.lines.length">
      <p role="status">
        清单 {{ list.lines.length }} 行，已对应 {{ matched }} 行。
        <span v-if="denied" class="soon"
          >其中 {{ denied }} 行写有失败、退回等结果，不自动勾选。</span
        >
        <span v-if="list.isYearAssumed" class="soon"
          >未写年份的日期按距今最近的年份填入，请核对。</span
        >
      </p>
      <p class="columns">
        <label v-for="(column, i) in list.columns" :key="i">
          <span translate="no">{{ column.title }}</span>
          <select :value="column.field" @change="chooseField(i, chosen($event))">
            <option value="">{{ column.finds ? '用于查找案件' : '不使用' }}</option>
            <option v-for="field in fields" :key="field.key" :value="field.key">
              填入{{ nameOf(field) }}
            </option>
          </select>
        </label>
      </p>
      <ul v-if="open.length" tabindex="0" aria-label="未对应的行">
        <li v-for="line in open" :key="line.number">
          <span
            >第 {{ line.number }} 行 <span translate="no">{{ line.text }}</span></span
          >
          <span :class="{ soon: !line.rows.length }">{{ line.why }}</span>
          <select
            v-if="line.candidates?.length"
            :value="pasted.chosenRows[line.number] ?? ''"
            :aria-label="`第 ${line.number} 行对应的案件`"
            @change="pasted.chosenRows[line.number] = chosen($event)"
          >
            <option value="">请选择</option>
            <option v-for="row in line.candidates" :key="row.key" :value="row.key">
              {{ describeRow(row) }}
            </option>
          </select>
        </li>
      </ul>
    </template>
  </div>
</template>

<style scoped>
.list {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--s2);
  font-size: var(--t-table);
}
textarea,
select {
  max-width: 100%;
  padding: 3px 6px;
  border: 1px solid var(--line-strong);
  border-radius: var(--radius);
  background: var(--paper);
  color: var(--ink);
  font: inherit;
}
textarea {
  resize: vertical;
}
.columns,
li {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 4px 12px;
  overflow-wrap: anywhere;
}
.columns select {
  margin-left: var(--s1);
}
ul {
  max-height: 220px;
  overflow: auto;
}
li {
  padding: 3px 0;
  border-top: 1px solid #e8ecef;
}
</style>
