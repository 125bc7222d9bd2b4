<script setup lang="ts">
import { computed } from 'vue'
import Desk, { type NavItem } from '../common/Desk.vue'
import HeldActs from '../common/HeldActs.vue'
import PublishStop from './PublishStop.vue'
import { useRobotsWaiting } from './robots/waiting'
import { provideToday } from './today'

const { data: today } = provideToday()
const waiting = useRobotsWaiting()
const nav = computed<NavItem[]>(() => {
  const counts = today.value?.counts
  return [
    { to: '/', name: '今天' },
    { to: '/intake', name: '数据接入', gap: true },
    { to: '/suits', name: '诉讼事项', gap: true, count: counts?.suits },
    { to: '/filings', name: '批量立案', count: counts?.filings, hot: counts?.is_hot },
    { to: '/robots', name: '机器人', count: waiting.value, hot: waiting.value > 0 },
  ]
})
const KEYS: [string, string][] = [
  ['J K', '下一行，上一行'],
  ['Enter', '打开'],
  ['空格', '展开这一行'],
  ['X', '选中'],
  ['Z', '撤回最近的决定，每个决定有 10 秒；正在输入时按 Alt Z'],
]
/** Of a suit, a case on the board, or a scanned paper. */
const nameIn = (thing: { borrower?: string; case?: { borrower: string }; contract_no?: string }) =>
  (thing.case ?? thing).borrower ?? `合同 ${thing.contract_no ?? ''}`
</script>

<template>
  <Desk
    side="bank"
    house="银行工作台"
    :nav="nav"
    find-at="/suits"
    find-hint="案号、合同号、姓名"
    :keys="KEYS"
  >
    <PublishStop />
    <RouterView />
    <HeldActs :name-in="nameIn" />
    <template #foot>按 <b>?</b> 看快捷键</template>
  </Desk>
</template>
