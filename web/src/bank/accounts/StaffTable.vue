<script setup lang="ts">
import { computed, reactive, ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import EmptyState from '../../common/EmptyState.vue'
import ListExportButtons from '../../common/ListExportButtons.vue'
import StatusBadge from '../../common/StatusBadge.vue'
import { useKeyboardShortcuts } from '../../common/keyboard'
import { joinFilterLabels } from '../../common/list-export'
import {
  EXPORTED_COLUMNS,
  NO_FILTER,
  PRINTED_COLUMNS,
  UNKNOWN_UNIT,
  matchesStaffFilter,
  type StaffMember,
} from './staff-list'

/**
 * The table of staff, with its filters. One person's row is expanded, at first the one named by
 * `?item=`. The keys J and K expand the next and the previous row.
 */
const props = defineProps<{ people: StaffMember[] }>()
defineSlots<{ default(props: { person: StaffMember }): unknown }>()
const PAGE_ROWS = 50

const filter = reactive({ ...NO_FILTER })
const found = computed(() => props.people.filter((one) => matchesStaffFilter(one, filter)))
const valuesOf = (value: (one: StaffMember) => string) =>
  [...new Set(props.people.map(value))].sort((a, b) => a.localeCompare(b, 'zh'))
const menus = computed(() => [
  { key: 'role' as const, name: '角色', choices: valuesOf((one) => one.staff.role) },
  { key: 'unit' as const, name: '机构', choices: valuesOf((one) => one.staff.unit) },
  {
    key: 'state' as const,
    name: '状态',
    choices: [
      ...valuesOf((one) => one.state),
      ...(props.people.some((one) => one.staff.unit_warning) ? [UNKNOWN_UNIT] : []),
    ],
  },
])
const groups = computed(() => {
  const counts = new Map([['', props.people.length]])
  for (const { group } of props.people) counts.set(group, (counts.get(group) ?? 0) + 1)
  if (!counts.has(filter.group)) counts.set(filter.group, 0)
  // If all staff are in one group, offer no filter for it, because it would equal the full list.
  return [...counts].filter(([name]) => counts.size > 2 || !name || name === filter.group)
})
const hasCases = computed(() => props.people.some((one) => one.staff.cases))

/** The login name of the person whose row the user has expanded, or '' after collapsing it. */
const chosen = ref(useRoute().query.item?.toString())
const rowIndexOfLogin = (loginName?: string) =>
  found.value.findIndex((one) => one.key === loginName)
const pageIndexOfRow = (rowIndex: number) => Math.floor(Math.max(0, rowIndex) / PAGE_ROWS)
const wanted = ref(pageIndexOfRow(rowIndexOfLogin(chosen.value)))
const last = computed(() => pageIndexOfRow(found.value.length - 1))
const page = computed(() => Math.min(wanted.value, last.value))
const shown = computed(() => found.value.slice(page.value * PAGE_ROWS).slice(0, PAGE_ROWS))
watch(filter, () => ((wanted.value = 0), (chosen.value = undefined)))
/**
 * The key of the expanded row. Unless the user has chosen a row, the first row is expanded if it
 * awaits approval or is the only match.
 */
const expandedKey = computed(() => {
  const [first] = shown.value
  if (chosen.value === '' || shown.value.some(({ key }) => key === chosen.value))
    return chosen.value
  return first?.group === '待审批' || found.value.length === 1 ? first?.key : undefined
})
const moveExpandedRow = (step: number) => {
  const rowIndex = expandedKey.value
    ? rowIndexOfLogin(expandedKey.value) + step
    : page.value * PAGE_ROWS
  if (!found.value[rowIndex]) return
  chosen.value = found.value[rowIndex].key
  wanted.value = pageIndexOfRow(rowIndex)
}
useKeyboardShortcuts({ j: () => moveExpandedRow(1), k: () => moveExpandedRow(-1) })
const conditions = computed(() => {
  const { group, role, unit, state, text } = filter
  return joinFilterLabels(group, role, unit, state, text.trim() && `含“${text.trim()}”`)
})
</script>

<template>
  <section class="panel" aria-label="人员清单">
    <div class="bar no-print">
      <div class="groups" role="group" aria-label="分组">
        <button
          v-for="[name, n] in groups"
          :key="name"
          type="button"
          :aria-pressed="filter.group === name"
          @click="filter.group = name"
        >
          {{ name || '全部' }} <span class="num">{{ n }}</span>
        </button>
      </div>
      <ListExportButtons
        name="人员清单"
        small
        :rows="found"
        :columns="EXPORTED_COLUMNS"
        :printed-columns="PRINTED_COLUMNS"
        :filter="conditions"
      />
    </div>
    <div class="bar no-print">
      <el-input
        v-model="filter.text"
        clearable
        placeholder="姓名、工号或登录名"
        aria-label="姓名、工号或登录名"
      />
      <el-select
        v-for="menu in menus"
        :key="menu.key"
        v-model="filter[menu.key]"
        clearable
        filterable
        :placeholder="`全部${menu.name}`"
        :aria-label="`按${menu.name}筛选`"
        :empty-values="['']"
        value-on-clear=""
      >
        <el-option v-for="choice in menu.choices" :key="choice" :value="choice" />
      </el-select>
    </div>
    <div v-if="found.length" class="wide">
      <table class="sheet">
        <thead>
          <tr>
            <th>姓名</th>
            <th>工号</th>
            <th>登录名</th>
            <th>角色</th>
            <th>机构</th>
            <th>状态</th>
            <th>最近登录</th>
            <th v-if="hasCases" class="right">未结案件</th>
          </tr>
        </thead>
        <tbody v-for="one in shown" :key="one.key" :class="{ on: one.key === expandedKey }">
          <tr class="person" @click="chosen = one.key === expandedKey ? '' : one.key">
            <th scope="row">
              <button type="button" class="link" :aria-expanded="one.key === expandedKey">
                {{ one.title }}
              </button>
            </th>
            <td class="num" translate="no">{{ one.staff.number }}</td>
            <td translate="no">{{ one.key }}</td>
            <td class="nowrap">{{ one.staff.role }}</td>
            <td>
              {{ one.staff.unit }}
              <StatusBadge v-if="one.staff.unit_warning" tone="warn" plain>待核对</StatusBadge>
            </td>
            <td>
              <StatusBadge :tone="one.tone">{{ one.state }}</StatusBadge>
            </td>
            <td class="num nowrap">{{ one.staff.used_on }}</td>
            <td v-if="hasCases" class="right num">{{ one.staff.cases || '' }}</td>
          </tr>
          <tr v-if="one.key === expandedKey" class="detail">
            <td :colspan="7 + +hasCases"><slot :person="one" /></td>
          </tr>
        </tbody>
      </table>
    </div>
    <EmptyState v-else kind="empty" title="暂无符合条件的人员" says="请放宽条件，或查看全部。">
      <el-button @click="Object.assign(filter, NO_FILTER)">清除条件</el-button>
    </EmptyState>
    <nav v-if="last > 0" class="pages no-print" aria-label="翻页">
      <span class="note">共 {{ found.length }} 人，第 {{ page + 1 }} / {{ last + 1 }} 页</span>
      <el-button size="small" :disabled="page === 0" @click="wanted = page - 1">上一页</el-button>
      <el-button size="small" :disabled="page === last" @click="wanted = page + 1"
        >下一页</el-button
      >
    </nav>
  </section>
</template>

<style scoped>
.groups {
  display: flex;
  flex-wrap: wrap;
  gap: var(--s2);
  margin-right: auto;
}
.groups button {
  padding: 3px 12px;
  border: 1px solid var(--line);
  border-radius: 15px;
  background: var(--paper);
  color: var(--ink-2);
  font-size: var(--t-table);
  cursor: pointer;
}
.groups [aria-pressed='true'] {
  border-color: var(--brand);
  background: var(--brand-soft);
  color: var(--brand-dark);
  font-weight: 600;
}
.bar > .el-input {
  width: 200px;
}
.bar > .el-select {
  width: 150px;
}
.person {
  cursor: pointer;
}
.person:hover {
  background: var(--sunk);
}
.on .person {
  background: var(--brand-soft);
}
.detail > td {
  padding-block: 12px;
  background: var(--sunk);
  font-size: var(--t-body);
}
.pages {
  display: flex;
  justify-content: flex-end;
  align-items: center;
  padding: 10px 16px;
  border-top: 1px solid var(--line);
}
.pages .note {
  margin-right: 12px;
}
</style>
