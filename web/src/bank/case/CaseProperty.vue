<script setup lang="ts">
import { computed, nextTick, shallowRef } from 'vue'
import EmptyState from '../../common/EmptyState.vue'
import { hasPermission } from '../../common/session'
import PropertyTable from '../property/PropertyTable.vue'
import MenuButton from '../ui/MenuButton.vue'
import type { PageAction } from '../ui/types'
import ActionForm from './ActionForm.vue'
import { fetchProceedsForm } from './receipt'
import type { CaseAction } from './types'
import { useCase } from './use-case'

/**
 * The tab 财产: the case's securities, leads and frozen things. Each row has a menu of all that can
 * be entered, and a button for the step that its sale or seizure is waiting for.
 */
const theCase = useCase()
const RECEIPT = 'receipt'
const rows = computed(() =>
  (theCase.timeline?.property ?? []).map((row) => {
    const receipt: PageAction = { key: RECEIPT, name: '登记回款', main: row.awaits_money }
    const takesMoney = row.sources.length > 0 && hasPermission('suit.mend')
    const acts = takesMoney ? [receipt, ...row.acts] : row.acts
    return { ...row, acts, next: acts.find(({ main }) => main) }
  }),
)
type Row = (typeof rows.value)[number]

const labelOf = ({ id, name, owners }: Row['thing']) =>
  owners && rows.value.some(({ thing }) => thing.id !== id && thing.name === name)
    ? `${owners}的${name}`
    : name

const chosen = shallowRef<{ id: string; action: CaseAction }>()
const openIndex = computed(() => rows.value.findIndex(({ thing }) => thing.id === chosen.value?.id))
const choose = async ({ thing, sources }: Row, item: PageAction) => {
  chosen.value = undefined
  await nextTick()
  const action: CaseAction | undefined =
    item.key === RECEIPT ? await fetchProceedsForm(theCase, sources) : { ...item, route: 'days' }
  chosen.value = action && { id: thing.id, action }
}
</script>

<template>
  <EmptyState v-if="!theCase.timeline" kind="loading" />
  <EmptyState v-else-if="!rows.length" kind="empty" title="暂无财产" />
  <PropertyTable v-else :rows="rows" end-heading="操作" :open="openIndex">
    <template #end="{ row }">
      <div class="row-acts no-print">
        <MenuButton
          v-if="row.acts.length"
          :name="`操作：${labelOf(row.thing)}`"
          :items="row.acts"
          is-compact
          @choose="(action) => choose(row, action)"
        />
      </div>
    </template>
    <template #next="{ row }">
      <button v-if="row.next" type="button" class="link no-print" @click="choose(row, row.next)">
        {{ row.next.name }}
      </button>
    </template>
    <template #below>
      <ActionForm :action="chosen!.action" :run="theCase.send" @close="chosen = undefined" />
    </template>
  </PropertyTable>
</template>

<style scoped>
.row-acts {
  width: 26px;
}
</style>
