<script setup lang="ts">
import { computed, ref, useId } from 'vue'
import StatusBadge from '../../common/StatusBadge.vue'
import { saveFile } from '../../common/client'
import { choiceLabel } from '../ui/choice-labels'
import type { Field } from '../ui/types'
import { hasSeveralCells } from './pasted-cells'
import { describeRow, describeThing, isOpen, type ProgressRow, type ProgressTable } from './table'

/** One suit, defendant or entry. The cells are plain controls, since a table can have a thousand. */
const props = defineProps<{ table: ProgressTable; row: ProgressRow }>()
const isTicked = computed(() => props.table.isTicked(props.row))
/** For each column the row's own field, if it has one. */
const cells = computed(() => {
  const fields = props.table.fieldsOf(props.row)
  return props.table.shownColumns.value.map(({ key }) => fields.find((field) => field.key === key))
})
const valueOf = (field: Field) => props.table.valueOf(props.row, field)
/** A pasted text that is no choice is shown too, so that the refusal can be understood. */
const choicesOf = (field: Field) => new Set(['', ...(field.choices ?? []), valueOf(field)])
const name = computed(() =>
  [describeRow(props.row), props.table.describeEntry(props.row)].filter(Boolean).join(' '),
)
const labelOf = (field: Field) => `${name.value} ${field.label}`
const thingsId = useId()
const thingNames = computed(
  () => new Set(props.row.things?.flatMap((one) => (one.gone_on === undefined ? one.name : []))),
)
const match = computed(() => props.table.matchOf(props.row))
const control = (event: Event) => event.target as HTMLInputElement
const type = (field: Field, event: Event) =>
  props.table.type(props.row, field.key, control(event).value)
const tick = (event: Event) => props.table.tick(props.row, control(event).checked)
const attach = (event: Event) => props.table.chooseFile(props.row, control(event).files?.[0])

const pasteRefusal = ref('')
const paste = (field: Field, event: ClipboardEvent) => {
  const text = event.clipboardData?.getData('text/plain') ?? ''
  pasteRefusal.value = ''
  if (!hasSeveralCells(text)) return
  event.preventDefault()
  pasteRefusal.value = props.table.pasteAt(props.row, field, text)
}
/** A cell that is still being typed is not scolded. */
const keyBeingTyped = ref('')
const unread = computed(() => {
  const all = isTicked.value ? props.table.unreadCellsOf(props.row) : new Map<string, string>()
  all.delete(keyBeingTyped.value)
  return all
})
const refusal = computed(
  () =>
    [...unread.value.values()].join('；') ||
    (isTicked.value ? props.table.refusalOf(props.row) : ''),
)
const typeText = (field: Field, event: Event) => {
  keyBeingTyped.value = field.key
  type(field, event)
}
</script>

<template>
  <tbody :class="{ idle: !isTicked && !row.saved }">
    <tr>
      <td>
        <input
          v-if="isOpen(row)"
          type="checkbox"
          :checked="isTicked"
          :aria-label="`登记${name}`"
          @change="tick"
        />
      </td>
      <th scope="row">
        <a :href="`/suits/${row.reference}`" target="_blank" rel="noopener">{{
          row.party ?? row.borrower ?? row.reference
        }}</a>
        <StatusBadge v-if="row.saved" tone="ok">{{
          row.isRepeated ? '此前已登记' : '已登记'
        }}</StatusBadge>
        <button
          v-if="table.step.is_repeatable && row.act && !row.addedBy"
          type="button"
          class="link more"
          :aria-label="`${describeRow(row)} 添加一项`"
          @click="table.addRow(row)"
        >
          添加一项
        </button>
        <p v-if="!row.addedBy" class="note">
          {{ row.case_no }} <span class="contract">{{ row.contract_no }}</span>
        </p>
        <p v-if="row.thing || row.note" class="subject">
          <span translate="no">{{ describeThing(row) }}</span>
          <span class="note">{{ row.note }}</span>
        </p>
        <datalist v-if="row.things" :id="thingsId">
          <option v-for="thing in thingNames" :key="thing" :value="thing" />
        </datalist>
        <p v-if="match.skipped" class="note">{{ match.skipped }}</p>
        <p v-else-if="isOpen(row) && table.denialOf(row)" class="note soon">
          清单中<span translate="no">{{ table.denialOf(row) }}</span
          >：确需登记的，请勾选本行
        </p>
        <p v-else-if="row.remark && !row.saved" class="note soon">{{ row.remark }}</p>
      </th>
      <td v-if="!row.act" :colspan="cells.length || 1" class="soft">{{ row.not }}</td>
      <td v-for="(field, i) in row.act && cells" :key="i" :class="[field?.kind, field?.key]">
        <template v-if="!field || row.saved">{{ field && choiceLabel(valueOf(field)) }}</template>
        <template v-else-if="field.kind === 'file' && row.paper">
          <button
            type="button"
            class="link"
            translate="no"
            @click="saveFile(row.paper, row.paper.name)"
          >
            {{ row.paper.name }}
          </button>
          <button type="button" class="link note" @click="table.detach(row)">移除</button>
        </template>
        <label v-else-if="field.kind === 'file'" class="link">
          <input
            type="file"
            class="sr"
            :accept="field.accept ?? '.pdf,.jpg,.jpeg,.png'"
            :aria-label="labelOf(field)"
            @change="attach"
          />选择文件
        </label>
        <select
          v-else-if="field.kind === 'choice'"
          :value="valueOf(field)"
          :aria-label="labelOf(field)"
          :aria-invalid="unread.has(field.key)"
          @change="type(field, $event)"
        >
          <option v-for="choice in choicesOf(field)" :key="choice" :value="choice">
            {{ choiceLabel(choice) }}
          </option>
        </select>
        <input
          v-else
          type="text"
          :value="valueOf(field)"
          :aria-label="labelOf(field)"
          :list="field.key === 'thing' ? thingsId : undefined"
          :aria-invalid="unread.has(field.key) || refusal.includes(field.label)"
          @input="typeText(field, $event)"
          @blur="keyBeingTyped = ''"
          @change="table.tidy(row, field)"
          @paste="paste(field, $event)"
        />
      </td>
    </tr>
    <tr v-if="isTicked && match.choices" class="refused">
      <td />
      <td :colspan="cells.length + 1">
        <label class="question"
          ><span class="soon">本案已有同名财产，本行是</span>
          <select
            :value="table.pickOf(row) ?? ''"
            :aria-label="`${name} 同名财产`"
            @change="table.type(row, 'pick', control($event).value)"
          >
            <option value="">请选择</option>
            <option
              v-for="{ pick, label } in match.choices"
              :key="pick"
              :value="pick"
              translate="no"
            >
              {{ label }}
            </option>
          </select></label
        >
      </td>
    </tr>
    <tr v-if="row.warning" class="refused" data-remarked>
      <td />
      <td :colspan="cells.length + 1" class="soon">{{ row.warning }}</td>
    </tr>
    <tr v-else-if="refusal || pasteRefusal" class="refused" data-remarked>
      <td />
      <td :colspan="cells.length + 1">
        <p class="urgent" role="alert">{{ pasteRefusal || `未登记：${refusal}` }}</p>
        <label v-for="field in row.questions" :key="field.key" class="question"
          >{{ field.label }}
          <input type="text" :value="valueOf(field)" @input="type(field, $event)"
        /></label>
      </td>
    </tr>
  </tbody>
</template>

<style scoped>
tbody :is(td, th) {
  padding-top: 5px;
  padding-bottom: 5px;
  vertical-align: middle;
}
th {
  min-width: 200px;
  white-space: normal;
}
th .note {
  font-weight: 400;
}
.more,
.subject {
  font-weight: 400;
}
.more {
  margin-left: var(--s2);
}
.thing input[type='text'] {
  min-width: 136px;
}
.contract {
  display: inline-block;
}
th .mark {
  margin-left: var(--s2);
}
.idle {
  background: var(--sunk);
}
input[type='text'],
select {
  width: 100%;
  min-width: 72px;
  height: 28px;
  padding: 0 6px;
  border: 1px solid var(--line-strong);
  border-radius: var(--radius);
  background: var(--paper);
  color: var(--ink);
  font: inherit;
}
select {
  width: auto;
}
input[aria-invalid='true'],
select[aria-invalid='true'] {
  border-color: var(--bad);
}
.date input[type='text'] {
  width: 100px;
}
.time input[type='text'],
.days input[type='text'] {
  width: 72px;
}
.case_no input[type='text'] {
  min-width: 220px;
}
tbody th ~ td {
  padding-right: 6px;
  padding-left: 6px;
}
.sum input[type='text'] {
  width: 92px;
}
.payment_code input[type='text'] {
  min-width: 120px;
}
.file {
  min-width: 100px;
}
.file button {
  margin-right: var(--s2);
  text-align: left;
}
.file label:focus-within {
  outline: 3px solid #e0a100;
}
.refused td {
  padding-top: 0;
  border-top: 0;
}
.question {
  display: flex;
  gap: var(--s2);
  align-items: center;
  max-width: 640px;
  white-space: nowrap;
}
</style>
