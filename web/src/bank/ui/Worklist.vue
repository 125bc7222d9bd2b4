<script setup lang="ts" generic="T extends WorklistEntry">
import { computed, ref, watch } from 'vue'
import StatusBadge from '../../common/StatusBadge.vue'
import { useKeyboardShortcuts } from '../../common/keyboard'
import ListExportButtons from '../../common/ListExportButtons.vue'
import type { ExportColumn } from '../../common/list-export'
import DeadlineBadge from './DeadlineBadge.vue'
import type { WorklistGroup, WorklistEntry } from './types'

/**
 * A worklist: the items on the left, the selected item on the right. J and K move the selection.
 */
const props = defineProps<{
  groups: WorklistGroup<T>[]
  label: string
  filter?: string
  /** Fetches the whole list for export and printing, if `groups` holds only part of it. */
  fetchAll?: () => Promise<WorklistGroup[]>
}>()
const at = defineModel<string>()
defineSlots<{ default(props: { item: T }): unknown; above(): unknown; below(): unknown }>()

const unfolded = ref(new Set<string>())
const isGroupExpanded = (group: WorklistGroup<T>) =>
  !group.isFolded || unfolded.value.has(group.name)
const shown = computed(() => props.groups.filter(isGroupExpanded).flatMap((group) => group.items))
const all = computed(() => props.groups.flatMap((group) => group.items))
const item = computed(() => all.value.find((one) => one.key === at.value) ?? shown.value[0])
watch([item, at], () => (at.value = item.value?.key), { immediate: true })

const list = ref<HTMLElement>()
const moveSelection = (step: number) => {
  const i = shown.value.findIndex((one) => one.key === at.value)
  at.value = shown.value[Math.max(0, Math.min(shown.value.length - 1, i + step))]?.key
}
watch(
  () => item.value?.key,
  () => list.value?.querySelector('[aria-current=true]')?.scrollIntoView({ block: 'nearest' }),
  { flush: 'post' },
)
const toggleGroupExpanded = (groupName: string) =>
  unfolded.value.has(groupName) ? unfolded.value.delete(groupName) : unfolded.value.add(groupName)
useKeyboardShortcuts({ j: () => moveSelection(1), k: () => moveSelection(-1) })
defineExpose({ move: moveSelection })

type ItemWithGroupName = WorklistEntry & { group: string }
const fetchItemsForExport = async (): Promise<ItemWithGroupName[]> => {
  const groups: WorklistGroup[] = props.fetchAll ? await props.fetchAll() : props.groups
  return groups.flatMap(({ name, items }) => items.map((one) => ({ ...one, group: name })))
}
const COLUMNS: ExportColumn<ItemWithGroupName>[] = [
  ['分组', (one) => one.group],
  ['名称', (one) => one.title],
  ['编号', (one) => one.number],
  ['状态', (one) => one.state],
  ['说明', (one) => one.says],
  ['截止日期', (one) => one.due, 'date'],
  ['备注', (one) => one.when],
  ['处理人', (one) => one.who],
]
const AMOUNT: ExportColumn<ItemWithGroupName> = ['金额（元）', (one) => one.amount, 'money']
</script>

<template>
  <div class="split">
    <nav ref="list" class="panel list no-print" :aria-label="label">
      <slot name="above" />
      <section v-for="group in groups.filter((g) => g.items.length)" :key="group.name">
        <h2>
          <button
            v-if="group.isFolded"
            type="button"
            class="fold"
            :aria-expanded="isGroupExpanded(group)"
            @click="toggleGroupExpanded(group.name)"
          >
            {{ group.name }} {{ group.items.length }}
          </button>
          <template v-else
            >{{ group.name }} {{ group.n ?? group.items.length
            }}<template v-if="(group.n ?? 0) > group.items.length"
              >，已显示 {{ group.items.length }}</template
            ></template
          >
        </h2>
        <ul v-if="isGroupExpanded(group)">
          <li v-for="one in group.items" :key="one.key">
            <button
              type="button"
              :class="{ on: one.key === item?.key }"
              :aria-current="one.key === item?.key"
              @click="at = one.key"
            >
              <span class="title">{{ one.title }}</span>
              <DeadlineBadge v-if="one.due" :on="one.due" short />
              <span v-else class="note">{{ one.when }}</span>
              <span v-if="one.state || one.says" class="says"
                ><StatusBadge v-if="one.tone" :tone="one.tone" plain>{{ one.state }}</StatusBadge
                ><template v-else>{{ one.state }}</template
                ><span v-if="one.says">{{ one.says }}</span></span
              >
            </button>
          </li>
        </ul>
      </section>
      <ListExportButtons
        :rows="fetchItemsForExport"
        :columns="all.some((one) => one.amount) ? [...COLUMNS, AMOUNT] : COLUMNS"
        class="in-panel"
        small
        :name="label"
        :filter="filter && `含“${filter}”`"
      />
      <slot name="below" />
    </nav>
    <div v-if="item" class="one"><slot :item="item" /></div>
  </div>
</template>

<style scoped>
.split {
  display: grid;
  grid-template-columns: 340px minmax(0, 1fr);
  gap: var(--s4);
  align-items: start;
}
.list {
  position: sticky;
  top: 68px;
  max-height: calc(100vh - 172px);
  scroll-padding: 32px 0 64px;
  overflow-y: auto;
}
h2 {
  padding: 10px 16px 6px;
  font-size: 12px;
  font-weight: 500;
  color: var(--ink-3);
  background: var(--sunk);
  border-bottom: 1px solid var(--line);
}
section + section h2 {
  border-top: 1px solid var(--line);
}
.fold {
  border: 0;
  background: none;
  padding: 0;
  cursor: pointer;
  text-decoration: underline;
  text-underline-offset: 3px;
}
li + li {
  border-top: 1px solid #e8ecef;
}
li button {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  gap: 0 10px;
  width: 100%;
  padding: 9px 14px 9px 13px;
  border: 0;
  border-left: 3px solid transparent;
  background: none;
  text-align: left;
  cursor: pointer;
  font-size: var(--t-table);
}
li button:hover {
  background: var(--sunk);
}
li .on,
li .on:hover {
  background: var(--brand-soft);
  border-color: var(--brand);
}
.title {
  font-weight: 500;
  font-size: var(--t-body);
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}
.says {
  grid-column: 1 / -1;
  display: flex;
  gap: 8px;
  color: var(--ink-2);
  white-space: nowrap;
  overflow: hidden;
}
.says > :last-child:not(:first-child) {
  overflow: hidden;
  text-overflow: ellipsis;
}
.one {
  min-width: 0;
}
@media (max-width: 1100px) {
  .split {
    grid-template-columns: 290px minmax(0, 1fr);
  }
}
@media print {
  .split {
    display: block;
  }
}
@media (max-width: 800px) {
  .split {
    grid-template-columns: minmax(0, 1fr);
  }
  .list {
    position: static;
    max-height: 40vh;
  }
}
</style>
