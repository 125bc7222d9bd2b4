<script setup lang="ts">
import zhCn from 'element-plus/es/locale/lang/zh-cn'
import { computed } from 'vue'
import StaffLayout, { type NavItem } from '../common/StaffLayout.vue'
import PendingActions from '../common/PendingActions.vue'
import { hasPermission, session } from '../common/session'
import BusinessStoppedBanner from './BusinessStoppedBanner.vue'
import PublishingStoppedBanner from './PublishingStoppedBanner.vue'
import MenuSectionTabs from './MenuSectionTabs.vue'
import { useUnacknowledgedAlarmCount } from './alarms/current-alarms'
import { businessStatus } from './business-status'
import { helpChapterForRoute } from './help'
import { buildMenuForCurrentUser, type MenuEntryKey } from './menu'
import { useRobotAttentionCount } from './robots/attention-counts'
import { provideMenuCounts } from './menu-counts'

const { data: menuCounts } = provideMenuCounts()
const waiting = useRobotAttentionCount()
const alarms = useUnacknowledgedAlarmCount()
const nav = computed<NavItem[]>(() => {
  const counts = menuCounts.value?.counts
  const due = menuCounts.value?.groups.find((group) => group.name === 'due')?.tasks ?? []
  const worklists = (counts?.worklists ?? 0) - (counts?.settlements ?? 0)
  const beside: { [key in MenuEntryKey]?: Partial<NavItem> } = {
    review: {
      count: counts && counts.reviews + (counts.decisions ?? 0),
      isUrgent: due.some((task) => task.kind === 'approve'),
    },
    exports: { count: worklists },
    grievances: { count: worklists },
    today: {
      count: (hasPermission('suit.list') ? menuCounts : businessStatus).value?.due_now ?? 0,
      isUrgent: true,
    },
    suits: {
      count: counts && counts.suits + (counts.waiting_cases ?? 0) + (counts.settlements ?? 0),
      relatedPaths: ['/seals'],
    },
    intake: { count: waiting.value, isUrgent: true },
    alarms: { count: alarms.value, isUrgent: true },
  }
  return buildMenuForCurrentUser().map((entry) => ({ ...entry, ...beside[entry.key] }))
})
const KEYS: [string, string][] = [
  ['J K', '下一行，上一行'],
  ['Enter', '打开'],
  ['空格', '展开当前行'],
  ['X', '选中'],
  ['1 2 3', '切换到第 1、2、3……个页签'],
  ['M', '待办事项：我的，全部'],
  ['A S', '复核时：批准，退回'],
  ['Z', '撤销最近一次操作（10 秒内有效）；输入时按 Alt Z'],
]
/** Returns the display name of a suit, a filing or a scanned document. */
const displayNameOf = (subject: {
  borrower?: string
  case?: { borrower: string }
  contract_no?: string
}) => (subject.case ?? subject).borrower ?? `合同 ${subject.contract_no ?? ''}`
</script>

<template>
  <el-config-provider :locale="zhCn">
    <StaffLayout
      side="bank"
      house="银行工作台"
      :nav="nav"
      :find-at="!session || hasPermission('loan.find') ? '/loans' : undefined"
      is-find-private
      find-hint="姓名、合同号、电话、案号"
      :keys="KEYS"
      :chapter="helpChapterForRoute($route)"
    >
      <PublishingStoppedBanner />
      <BusinessStoppedBanner />
      <MenuSectionTabs />
      <RouterView />
      <PendingActions :name-in="displayNameOf" />
      <template #foot>按 <b>?</b> 查看快捷键</template>
    </StaffLayout>
  </el-config-provider>
</template>
