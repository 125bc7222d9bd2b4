<script setup lang="ts">
import { computed, ref } from 'vue'
import StatusBadge from '../../common/StatusBadge.vue'
import Screenshot from './Screenshot.vue'
import { formatTimeWithSeconds, type ApiSchemas } from './labels'

/**
 * Shows the values that a robot read from a website, each with its label and screenshot. Values
 * that could not be converted to the standard format come first.
 */
const props = defineProps<{ run: ApiSchemas['RobotRun'] }>()
const readings = computed(() => props.run.readings.filter((r) => r.fields?.length || r.rows))
const open = ref<number>()
const describeValueLocation = ({ page, label, row }: ApiSchemas['UnmappedValue']) =>
  [page, label, row && `第 ${row} 行`].filter(Boolean).join(' · ')
/** Returns the column headers of a table that a robot read, in the order of the robot's script. */
const tableHeadersInScriptOrder = (table: ApiSchemas['RobotReading']) => {
  const says = props.run.steps.find((step) => step.line === table.line)?.says ?? ''
  const order = says.split(/[\s,]+/)
  return Object.entries(table.heads ?? {}).sort(([a], [b]) => order.indexOf(a) - order.indexOf(b))
}
</script>

<template>
  <section v-if="run.unknown.length" class="panel" aria-labelledby="unmapped">
    <h2 id="unmapped">
      <StatusBadge tone="warn" plain>{{ run.unknown.length }} 个值无法转换为标准格式</StatusBadge>
    </h2>
    <dl>
      <template v-for="(one, i) in run.unknown" :key="i">
        <dt>{{ one.name ?? one.label }}</dt>
        <dd>
          {{ one.text ?? '页面必填，但流程未提供该项'
          }}<span class="note">{{ describeValueLocation(one) }}</span>
        </dd>
      </template>
    </dl>
    <p class="note">
      这些值按原样保留，不会自动写入起诉材料。如需使用，请在案件的“当事人和担保”中手工填写；名称或代码有变的，请运维人员补充词典。
    </p>
  </section>
  <section v-for="(reading, i) in readings" :key="i" class="panel">
    <h2>
      {{ reading.title || '读取结果' }}
      <span class="note">{{ reading.at ? formatTimeWithSeconds(reading.at) : '' }}</span>
      <button v-if="reading.picture" type="button" @click="open = open === i ? undefined : i">
        {{ open === i ? '收起截图' : '查看截图' }}
      </button>
    </h2>
    <Screenshot
      v-if="open === i && reading.picture"
      class="seen"
      :src="`/api/robots/pictures/${reading.picture}`"
      :alt="reading.title || '读取时的屏幕'"
    />
    <dl v-if="reading.fields">
      <template v-for="field in reading.fields" :key="field.name">
        <dt :title="field.label">{{ field.name }}</dt>
        <dd>
          {{ field.value || '空' }}
          <span v-if="field.text && field.text !== field.value" class="note"
            >页面显示为 {{ field.text }}</span
          >
        </dd>
      </template>
    </dl>
    <div v-else-if="reading.rows" class="scroll" tabindex="0" :aria-label="reading.title || '表格'">
      <table>
        <thead>
          <tr>
            <th
              v-for="[name, label] in tableHeadersInScriptOrder(reading)"
              :key="name"
              :title="label"
            >
              {{ name }}
            </th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="(row, k) in reading.rows" :key="k">
            <td v-for="[name] in tableHeadersInScriptOrder(reading)" :key="name" class="num">
              {{ row[name] }}
            </td>
          </tr>
        </tbody>
      </table>
      <p v-if="!reading.rows.length" class="note">表格无内容。</p>
    </div>
  </section>
</template>

<style scoped>
section {
  padding-bottom: 10px;
}
h2 {
  display: flex;
  align-items: baseline;
  gap: 8px;
  padding: 12px var(--s4) 10px;
  border-bottom: 1px solid var(--line);
  font-size: var(--t-body);
}
h2 button {
  margin-left: auto;
  padding: 0;
  border: 0;
  background: none;
  color: var(--brand);
  font-size: var(--t-table);
  font-weight: 400;
  text-decoration: underline;
  text-underline-offset: 3px;
  cursor: pointer;
}
.seen {
  margin: 8px;
}
dl {
  display: grid;
  grid-template-columns: minmax(90px, auto) minmax(0, 1fr);
  gap: 4px 16px;
  padding: 10px var(--s4) 0;
  font-size: var(--t-table);
}
dt {
  color: var(--ink-3);
}
dd {
  overflow-wrap: anywhere;
}
dd .note {
  margin-left: 8px;
}
section > .note,
.scroll .note {
  padding: 8px var(--s4) 0;
}
.scroll {
  max-height: 320px;
  overflow: auto;
  font-size: var(--t-table);
}
th,
td {
  padding: 6px 8px;
  white-space: nowrap;
}
th:first-child,
td:first-child {
  padding-left: var(--s4);
}
th {
  position: sticky;
  top: 0;
  color: var(--ink-3);
  background: var(--sunk);
}
td {
  border-top: 1px solid #e8ecef;
}
</style>
