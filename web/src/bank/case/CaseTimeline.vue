<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import EmptyState from '../../common/EmptyState.vue'
import { hasPermission } from '../../common/session'
import MemoBox from './MemoBox.vue'
import TimelineRow from './TimelineRow.vue'
import type { CaseRow } from './types'
import { useCase } from './use-case'

/** 案件动态: the memo box, and the case's rows, newest first. `?view=memos` shows the memos. */
const theCase = useCase()
const route = useRoute()
const FILTERS: Record<string, CaseRow['kind'][]> = {
  全部: ['event', 'money', 'balance', 'memo'],
  进展: ['event'],
  回款: ['money', 'balance'],
  备注: ['memo'],
}
const filter = ref(route.query.view === 'memos' ? '备注' : '全部')
watch(
  () => theCase.entering,
  () => (filter.value = '全部'),
)
const [showsRoutine, showsBalances, showsDetails] = [ref(false), ref(false), ref(false)]

const rows = computed(
  () => theCase.rows?.filter(({ kind }) => FILTERS[filter.value]!.includes(kind)) ?? [],
)
const routine = computed(() => rows.value.filter((row) => row.is_routine))
const earlierBalances = computed(() => routine.value.filter(({ kind }) => kind === 'balance'))
const shown = computed(() =>
  rows.value.filter(
    ({ is_routine: isRoutine, kind }) =>
      !isRoutine || showsRoutine.value || (kind === 'balance' && showsBalances.value),
  ),
)
const newestBalance = computed(() => shown.value.find(({ kind }) => kind === 'balance'))
</script>

<template>
  <div class="tools no-print">
    <MemoBox
      v-if="hasPermission('suit.enter')"
      @added="filter = filter === '备注' ? filter : '全部'"
    />
    <div class="filters" role="group" aria-label="筛选动态">
      <button
        v-for="(_, name) in FILTERS"
        :key="name"
        type="button"
        :aria-pressed="filter === name"
        @click="filter = name"
      >
        {{ name }}
      </button>
    </div>
  </div>
  <EmptyState
    v-if="theCase.errors.timeline"
    kind="error"
    title="案件动态加载失败"
    :says="theCase.errors.timeline"
  >
    <el-button size="small" @click="theCase.reloadTimeline">重试</el-button>
  </EmptyState>
  <EmptyState v-else-if="!theCase.rows" kind="loading" />
  <template v-if="theCase.rows">
    <ol v-if="shown.length" class="timeline" aria-label="案件动态">
      <TimelineRow
        v-for="row in shown"
        :key="row.key + row.on"
        :row="row"
        :shows-details="showsDetails"
      >
        <button
          v-if="row === newestBalance && earlierBalances.length && !showsRoutine"
          type="button"
          class="link note no-print"
          :aria-expanded="showsBalances"
          @click="showsBalances = !showsBalances"
        >
          此前 {{ earlierBalances.length }} 次
        </button>
      </TimelineRow>
    </ol>
    <p class="foot note no-print">
      <span v-if="!shown.length">暂无{{ filter === '全部' ? '动态' : filter }}。</span>
      <button
        v-if="routine.length"
        type="button"
        class="link"
        @click="showsRoutine = !showsRoutine"
      >
        {{ showsRoutine ? '收起' : '显示' }}其他记录 {{ routine.length }} 条
      </button>
      <button v-if="shown.length" type="button" class="link" @click="showsDetails = !showsDetails">
        {{ showsDetails ? '收起' : '展开' }}全部详情
      </button>
    </p>
  </template>
</template>

<style scoped>
.tools {
  display: flex;
  flex-wrap: wrap;
  align-items: flex-start;
  justify-content: flex-end;
  gap: 8px 12px;
  padding: 10px 16px;
}
.filters {
  display: flex;
  padding-top: 3px;
}
.filters button {
  padding: 2px 8px;
  border: 0;
  border-radius: var(--radius);
  background: none;
  color: var(--ink-2);
  font-size: var(--t-table);
  cursor: pointer;
}
.filters [aria-pressed='true'] {
  background: var(--brand-soft);
  color: var(--brand-dark);
  font-weight: 600;
}
.timeline,
.foot {
  margin: 0 16px;
}
.foot {
  display: flex;
  gap: 16px;
  padding: 8px 0 10px;
  border-top: 1px solid #e8ecef;
}
</style>
