<script setup lang="ts">
import { computed, watchEffect } from 'vue'
import HolidayNote from '../../common/HolidayNote.vue'
import StatusBadge from '../../common/StatusBadge.vue'
import { daysLeftText, longDate, monthDay, formatYuan } from '../../common/format'
import { joinClauses } from '../ui/join-clauses'
import DocketList from './DocketList.vue'
import type { FilingReviewData } from './filing-review'
import { menuEntryPathForPage } from '../appeals/appealed-cases'

/**
 * A filing's header, with the filer, the status and two separate dates. The date of first receipt
 * interrupts the limitation period and never changes. The deadline for the court's review restarts
 * when the filer supplements the filing.
 */
const props = defineProps<{ filing: FilingReviewData; name: string; today: string }>()
const plaintiff = computed(
  () => props.filing.points.find((p) => p.role === 'plaintiff')?.value ?? '',
)
const referral = computed(() => props.filing.registration?.referral)
const isDueToday = computed(() => !!props.filing.due && props.filing.due <= props.today)
const received = computed(
  () => `${longDate(props.filing.received_at)} ${props.filing.received_at.slice(11, 16)}`,
)
watchEffect((onCleanup) => {
  const title = document.title
  document.title = `${props.name} - ${title}`
  onCleanup(() => (document.title = title))
})
</script>

<template>
  <div class="bar">
    <RouterLink
      v-if="menuEntryPathForPage($route.path) === '/appeals'"
      class="back no-print"
      to="/appeals"
      aria-label="返回二审案件"
      >‹</RouterLink
    >
    <RouterLink v-else class="back no-print" to="/" aria-label="返回立案审查">‹</RouterLink>
    <div class="id">
      <h1>{{ name }}</h1>
      <p class="soft">
        <span>原告 {{ plaintiff }}</span>
        <span v-if="filing.amount">标的额 {{ formatYuan(filing.amount) }} 元</span>
        <span>编号 {{ filing.reference }}</span>
      </p>
    </div>
    <StatusBadge v-if="filing.view === 'decide' && isDueToday" tone="bad" clock
      >今日须作出决定</StatusBadge
    >
    <StatusBadge v-else-if="referral === 'dismissed'" tone="wait"
      >{{ filing.case_number }}，裁定驳回起诉</StatusBadge
    >
    <StatusBadge
      v-else-if="filing.case_number"
      :tone="filing.view === 'closed' || referral === 'open' ? 'wait' : 'ok'"
      >{{ filing.case_number }}，{{ filing.view_label }}</StatusBadge
    >
    <StatusBadge v-else-if="filing.view !== 'decide'" tone="info">{{
      filing.view_label
    }}</StatusBadge>
    <div class="acts no-print"><slot /></div>
  </div>
  <div class="clocks">
    <dl>
      <div>
        <dt>首次提交</dt>
        <dd class="num">
          {{ received }}<span class="note">诉讼时效自此中断，不因补正、移送而改变</span>
        </dd>
      </div>
      <div v-if="filing.due">
        <dt>7 日审查期</dt>
        <dd class="num">
          至{{ monthDay(filing.due) }}，{{ daysLeftText(today, filing.due)
          }}<HolidayNote :on="filing.due" short />
        </dd>
      </div>
      <div v-if="filing.supplement">
        <dt>待补正</dt>
        <dd class="num">
          至{{ monthDay(filing.supplement.due_by) }}，{{
            daysLeftText(today, filing.supplement.due_by)
          }}
        </dd>
      </div>
      <div v-if="filing.fee">
        <dt>案件受理费</dt>
        <dd class="num">{{ formatYuan(filing.fee.amount) }} 元</dd>
      </div>
    </dl>
    <DocketList :filing="filing" />
  </div>
  <p v-if="filing.supplement" class="asked">
    补正事项：{{ joinClauses(filing.supplement.reasons.map((reason) => reason.detail)) }}
  </p>
</template>

<style scoped>
.bar {
  display: flex;
  align-items: center;
  gap: 14px;
  margin-top: -8px;
  flex-wrap: wrap;
}
.asked {
  margin-top: 6px;
  color: var(--warn);
}
.back {
  font-size: 30px;
  line-height: 1;
  text-decoration: none;
  color: var(--ink-3);
  padding: 0 4px 6px;
}
h1 {
  font-size: 19px;
}
.id {
  min-width: 0;
}
.id p {
  display: flex;
  flex-wrap: wrap;
  gap: 0 14px;
  font-size: 13px;
}
dd .note {
  margin-left: 10px;
  white-space: normal;
}
.acts {
  margin-left: auto;
  display: flex;
  flex-wrap: wrap;
  gap: 8px;
  align-items: center;
}
.acts :deep(.el-button + .el-button) {
  margin: 0;
}
.clocks,
dl {
  display: flex;
  flex-wrap: wrap;
  gap: 2px 28px;
  font-size: 13px;
}
.clocks {
  margin-top: 8px;
}
dl > div {
  display: flex;
  flex-wrap: wrap;
  gap: 0 8px;
}
dt {
  white-space: nowrap;
  color: var(--ink-3);
}
</style>
