<script setup lang="ts">
import { computed, ref, toRef } from 'vue'
import StatusBadge from '../common/StatusBadge.vue'
import { formatDateWithYearIfFar, daysLeftText, monthDay, formatYuan } from '../common/format'
import { RECORDS_CHANGED_BADGE, filingListBadge } from '../common/case-states'
import { useVirtualScroll } from '../common/virtual-scroll'
import type { ApiSchemas } from './menu-counts'

/**
 * One row of this table. The date of the court's first receipt (which counts for the limitation
 * period), the bank's deadline and the court's deadline each have their own column.
 */
type FiledCase = ApiSchemas['FiledCase']
const props = defineProps<{
  rows: FiledCase[]
  today: string
  at?: string
  /** The cases excluded from the bulk submission. If absent, the rows have no checkboxes. */
  omitted?: Set<string>
}>()
defineEmits<{ open: [one: FiledCase]; toggle: [reference: string] }>()

const ROW = 37
const WINDOWED = 200
const body = ref<HTMLElement>()
const part = useVirtualScroll(toRef(props, 'rows'), ROW, body)
const isLong = computed(() => props.rows.length > WINDOWED)
const shown = computed(() => (isLong.value ? part.shown.value : props.rows))
const canChoose = computed(
  () => props.omitted !== undefined && props.rows.some((c) => c.stage === 'ready'),
)
const caseStatusBadge = (filedCase: FiledCase) =>
  filedCase.is_changed ? RECORDS_CHANGED_BADGE : filingListBadge(filedCase)
const deadlineCssClass = (filedCase: FiledCase) =>
  filedCase.due_on && filedCase.due_on <= props.today ? 'urgent' : filedCase.due_on ? 'soon' : ''
const formatCaseDeadline = (filedCase: FiledCase) =>
  !filedCase.due_on
    ? ''
    : filedCase.due_on === props.today
      ? '今天'
      : `${monthDay(filedCase.due_on)}，${daysLeftText(props.today, filedCase.due_on)}`
</script>

<template>
  <section class="panel rows">
    <table>
      <thead>
        <tr>
          <th v-if="canChoose" class="tick"><span class="sr">批量提交</span></th>
          <th>被告</th>
          <th class="right sum">标的额（元）</th>
          <th>状态</th>
          <th>本行期限</th>
          <th class="next">案号或问题</th>
          <th>经办人</th>
          <th class="extra">法院首次收件</th>
          <th class="extra">法院审查截止日</th>
        </tr>
      </thead>
      <tbody ref="body">
        <tr v-if="isLong" aria-hidden="true">
          <td class="spare" colspan="9"><svg width="1" :height="part.before.value" /></td>
        </tr>
        <tr
          v-for="one in shown"
          :key="one.reference"
          :class="{ on: one.reference === at }"
          @click="$emit('open', one)"
        >
          <td v-if="canChoose" class="tick">
            <input
              v-if="one.stage === 'ready' && !one.is_changed"
              type="checkbox"
              :checked="!omitted!.has(one.reference)"
              :aria-label="`批量提交 ${one.borrower}`"
              @click.stop
              @change="$emit('toggle', one.reference)"
            />
          </td>
          <td class="who">
            <button
              type="button"
              :aria-current="one.reference === at ? 'true' : undefined"
              :title="`${one.borrower}，${one.reference}`"
            >
              {{ one.borrower }}
            </button>
          </td>
          <td class="right num sum">{{ one.total === '0.00' ? '不明' : formatYuan(one.total) }}</td>
          <td>
            <StatusBadge :tone="caseStatusBadge(one).tone">{{
              caseStatusBadge(one).word
            }}</StatusBadge>
          </td>
          <td class="num" :class="deadlineCssClass(one)">{{ formatCaseDeadline(one) }}</td>
          <td class="next soft" :title="one.says">{{ one.says }}</td>
          <td class="officer" :title="one.officer">{{ one.officer }}</td>
          <td class="num extra">
            {{ one.received_on ? formatDateWithYearIfFar(today, one.received_on) : '' }}
          </td>
          <td class="num extra">
            {{ one.review_by ? formatDateWithYearIfFar(today, one.review_by) : '' }}
          </td>
        </tr>
        <tr v-if="isLong" aria-hidden="true">
          <td class="spare" colspan="9"><svg width="1" :height="part.after.value" /></td>
        </tr>
      </tbody>
    </table>
  </section>
</template>

<style scoped>
table {
  font-size: var(--t-table);
}
th {
  color: var(--ink-3);
  background: var(--sunk);
  position: sticky;
  top: 52px;
  z-index: 1;
  box-shadow: 0 1px var(--line);
}
th,
td {
  height: 37px;
  padding: 0 8px;
  white-space: nowrap;
}
th:first-child,
td:first-child {
  padding-left: 16px;
}
th:last-child,
td:last-child {
  padding-right: 16px;
}
td {
  border-top: 1px solid #e8ecef;
}
.spare {
  height: 0;
  border: 0;
  line-height: 0;
}
tbody tr {
  cursor: pointer;
}
tbody tr:hover {
  background: var(--sunk);
}
tr.on,
tr.on:hover {
  background: var(--brand-soft);
}
tr.on td:first-child {
  box-shadow: inset 3px 0 var(--brand);
}
.tick {
  width: 1%;
}
.tick input {
  width: 16px;
  height: 16px;
  accent-color: var(--brand);
  vertical-align: middle;
}
.who {
  width: 60%;
  min-width: 100px;
  max-width: 0;
}
.who button {
  display: block;
  max-width: 100%;
  overflow: hidden;
  text-overflow: ellipsis;
  border: 0;
  background: none;
  padding: 0;
  font-weight: 500;
  cursor: pointer;
}
.officer {
  max-width: 72px;
  overflow: hidden;
  text-overflow: ellipsis;
}
th.extra {
  min-width: 78px;
  line-height: 1.25;
  white-space: normal;
}
/* This column is at least wide enough to show a case number without cutting it. */
.next {
  width: 40%;
  min-width: 200px;
  max-width: 0;
  overflow: hidden;
  text-overflow: ellipsis;
}
.urgent {
  color: var(--bad);
  font-weight: 500;
}
.soon {
  color: var(--warn);
}
@media screen and (max-width: 1400px) {
  .rows {
    overflow-x: auto;
  }
  th {
    position: static;
  }
}
@media screen and (max-width: 1350px) {
  .extra {
    display: none;
  }
}
@media screen and (min-width: 1101px) and (max-width: 1230px) {
  .sum {
    display: none;
  }
}
@media screen and (max-width: 900px) {
  .next {
    max-width: none;
  }
}
@media print {
  table {
    font-size: 8pt;
  }
  th {
    position: static;
  }
  th,
  td,
  th:first-child,
  td:first-child,
  th:last-child,
  td:last-child {
    height: auto;
    padding: 3px 4px;
  }
  .tick {
    display: none;
  }
  .who,
  .next {
    width: 24%;
    min-width: 0;
    max-width: none;
    white-space: normal;
  }
  .who button {
    text-align: left;
  }
  tr.on td:first-child {
    box-shadow: none;
  }
}
</style>
