<script setup lang="ts">
import { computed, onMounted, onUnmounted, watch } from 'vue'
import { sendAttemptCount } from '../common/pending-actions'
import { getDataOrThrow } from '../common/client'
import StaffLayout, { type NavItem } from '../common/StaffLayout.vue'
import PendingActions from '../common/PendingActions.vue'
import { useLoad } from '../common/use-load'
import { hasPermission, session } from '../common/session'
import ChainRecoveryWarnings from './ui/ChainRecoveryWarnings.vue'
import { court } from './client'
import { closeDropdowns } from './ui/dropdowns'
import { manualChapterForPage } from './manual-chapters'
import { abbreviateDefendantNames } from './filings/filing-review'
import { administrativeMenuEntries } from './menu'
import { menuEntryPathForPage } from './appeals/appealed-cases'

const { data: counts, reload } = useLoad(
  async () => (hasPermission('desk.read') ? getDataOrThrow(court.GET('/api/counts')) : undefined),
  20,
)
watch([sendAttemptCount, session], reload)

const caseMenuEntries = computed<NavItem[]>(() => [
  ...(hasPermission('desk.rule') ? [{ to: '/cases', name: '我的案件' }] : []),
  { to: '/', name: '立案审查', count: counts.value?.decide, isUrgent: !!counts.value?.today },
  { to: '/supplements', name: '待补正', count: counts.value?.supplement },
  { to: '/approved', name: '待分配案号', count: counts.value?.approved },
  ...(counts.value?.told
    ? [{ to: '/told', name: '待补登', count: counts.value.told, isUrgent: true }]
    : []),
  ...(hasPermission('desk.decide')
    ? [
        { to: '/notices', name: '待发受理通知书', count: counts.value?.notice },
        { to: '/forwards', name: '送达和转送' },
        { to: '/cases', name: '在办案件' },
      ]
    : [{ to: '/requests', name: '申请待裁定', count: counts.value?.ruling }]),
  ...(counts.value?.appeals === undefined
    ? []
    : [{ to: '/appeals', name: '二审案件', count: counts.value.appeals }]),
  { to: '/accepted', name: '已立案', startsGroup: true },
  { to: '/closed', name: '已退回或撤回' },
  { to: '/transfers', name: '移送记录' },
])
const nav = computed(() =>
  hasPermission('desk.read') ? caseMenuEntries.value : administrativeMenuEntries(),
)
const NAVIGATION_KEYS: [string, string][] = [
  ['J K', '下一件，上一件'],
  ['Enter', '打开或发出'],
]
const JUDGE_KEYS: [string, string][] = [
  ['P', '打印争议焦点整理表'],
  ['Y', '批量办理时确认本件的判项'],
]
const CLERK_KEYS: [string, string][] = [
  ['A', '登记立案'],
  ['B', '批量登记'],
  ['S', '要求补正'],
  ['T', '移送'],
  ['Z', '撤销最近的决定（作出后 10 秒内）'],
]
const keys = computed(() => [
  ...NAVIGATION_KEYS,
  ...(hasPermission('desk.decide') ? CLERK_KEYS : JUDGE_KEYS),
])
const closeDropdownsOnClick = (event: MouseEvent) => closeDropdowns(event.target as Node)
onMounted(() => addEventListener('click', closeDropdownsOnClick))
onUnmounted(() => removeEventListener('click', closeDropdownsOnClick))
</script>

<template>
  <StaffLayout
    side="court"
    house="法院受理"
    :nav="nav"
    :find-at="!session || hasPermission('desk.read') ? '/find' : undefined"
    find-hint="姓名、案号、证件号、合同号、证据编号"
    is-find-private
    :keys="keys"
    :menu-path="menuEntryPathForPage($route.path)"
    :chapter="manualChapterForPage(menuEntryPathForPage($route.path))"
  >
    <ChainRecoveryWarnings v-if="hasPermission('desk.read')" />
    <!-- The key resets a case's pages, so that no state carries over from the previous case. -->
    <RouterView :key="/^\/(cases|filings)\//.test($route.path) ? $route.path : ''" />
    <PendingActions :name-in="abbreviateDefendantNames" />
    <template #foot>按 <b>?</b> 查看快捷键</template>
  </StaffLayout>
</template>
