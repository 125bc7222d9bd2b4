<script setup lang="ts">
import { nextTick, shallowRef } from 'vue'
import EmptyState from '../../common/EmptyState.vue'
import PropertyTable from '../property/PropertyTable.vue'
import MenuButton from '../ui/MenuButton.vue'
import type { PageAction } from '../ui/types'
import ActionForm from './ActionForm.vue'
import type { CaseAction } from './types'
import { useCase } from './use-case'

/** The tab 财产: the case's securities, leads and frozen things, each with what can be entered. */
const theCase = useCase()
const chosen = shallowRef<{ index: number; action: CaseAction }>()
const choose = async (index: number, action: PageAction) => {
  chosen.value = undefined
  await nextTick()
  chosen.value = { index, action: { ...action, route: 'days' } }
}
</script>

<template>
  <EmptyState v-if="!theCase.timeline" kind="loading" />
  <EmptyState v-else-if="!theCase.timeline.property.length" kind="empty" title="暂无财产" />
  <PropertyTable v-else :rows="theCase.timeline.property" end-heading="操作" :open="chosen?.index">
    <template #end="{ row, index }">
      <div class="row-acts no-print">
        <MenuButton
          v-if="row.acts.length"
          :name="`操作：${row.thing.name}`"
          :items="row.acts"
          is-compact
          @choose="(action) => choose(index, action)"
        />
      </div>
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
