<script setup lang="ts">
import { computed, watch } from 'vue'
import EmptyState from '../../common/EmptyState.vue'
import StatusBadge from '../../common/StatusBadge.vue'
import { getDataOrThrow } from '../../common/client'
import { longDate, formatYuan } from '../../common/format'
import { useLoad } from '../../common/use-load'
import { bank } from '../api-client'
import ActionButtons from '../ui/ActionButtons.vue'
import DeadlineBadge from '../ui/DeadlineBadge.vue'
import EventHistory from '../ui/EventHistory.vue'
import { sendAction } from '../ui/send-action'
import type { PageAction, Values } from '../ui/types'

/**
 * The settlement tab (和解): the pending offer, the agreed plan with its payments, and the history.
 */
const props = defineProps<{ loan: string; reloadTrigger?: unknown }>()
const emit = defineEmits<{ changed: [] }>()
const { data, error, reload } = useLoad(() =>
  getDataOrThrow(bank.GET('/api/settlements/{id}', { params: { path: { id: props.loan } } })),
)
watch(() => props.reloadTrigger, reload)

const plans = computed(() => {
  const { offer, agreed } = data.value?.terms ?? {}
  return [
    ...(offer ? [{ title: '待答复方案', paid: '', ...offer.plan }] : []),
    ...(agreed
      ? [{ title: `${longDate(agreed.on)}达成的方案`, paid: agreed.paid, ...agreed.plan }]
      : []),
  ]
})
const isRunning = computed(() => ['agreed', 'changing'].includes(data.value?.terms.state ?? ''))
const postSettlementAction = (action: PageAction, values: Values) =>
  sendAction<{ plan?: { says: string } }>(`/api/settlements/${props.loan}/events`, action, values)
const previewRepaymentPlan = async (action: PageAction, values: Values) =>
  `${(await postSettlementAction({ ...action, event: 'preview' }, values)).plan!.says}。`
const runSettlementAction = async (action: PageAction, values: Values) => {
  await postSettlementAction(action, values)
  await reload()
  if (action.key === 'agree') emit('changed')
}
</script>

<template>
  <EmptyState v-if="error" kind="error" title="和解加载失败" :says="error">
    <el-button size="small" @click="reload">重试</el-button>
  </EmptyState>
  <EmptyState v-else-if="!data" kind="loading" />
  <div v-if="data" class="stack">
    <div class="stack">
      <section class="panel" aria-label="和解状态">
        <div class="bar">
          <h2>和解</h2>
          <StatusBadge :tone="data.tone">{{ data.state }}</StatusBadge>
          <DeadlineBadge v-if="data.terms.offer" :on="data.terms.offer.answer_by" long />
          <span v-if="data.remainder" class="soft num push"
            >待减免 {{ formatYuan(data.remainder) }} 元</span
          >
          <span v-else-if="data.owed" class="soft num push"
            >{{ isRunning ? '违约后应还' : '当前欠款' }} {{ formatYuan(data.owed) }} 元</span
          >
        </div>
        <div class="part stack">
          <p>{{ data.next }}</p>
          <p v-if="data.claims" class="urgent">{{ data.claims }}</p>
          <p v-if="data.is_doubtful" class="urgent">该笔贷款的记录存在疑点：请先核对欠款计算。</p>
          <ActionButtons
            :acts="data.acts"
            :run="runSettlementAction"
            :preview="previewRepaymentPlan"
          />
        </div>
      </section>
      <section v-for="plan in plans" :key="plan.title" class="panel" :aria-label="plan.title">
        <div class="bar">
          <h2>{{ plan.title }}</h2>
        </div>
        <p class="part">{{ plan.says }}。</p>
        <table class="sheet">
          <thead>
            <tr>
              <th>期次</th>
              <th>还款日</th>
              <th class="right">金额（元）</th>
              <th v-if="plan.paid" class="right">履行情况</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="(part, i) in plan.instalments" :key="part.on">
              <th scope="row" class="num">{{ i + 1 }}</th>
              <td class="num">{{ longDate(part.on) }}</td>
              <td class="right num">{{ formatYuan(part.amount) }}</td>
              <td v-if="plan.paid" class="right num">
                {{ part.left === '0.00' ? '已还' : `待还 ${formatYuan(part.left)}` }}
              </td>
            </tr>
            <tr class="sum">
              <th scope="row" colspan="2">合计（提出时欠款 {{ formatYuan(plan.owed) }} 元）</th>
              <td class="right num">{{ formatYuan(plan.sum) }}</td>
              <td v-if="plan.paid" class="right num">已还 {{ formatYuan(plan.paid) }}</td>
            </tr>
          </tbody>
        </table>
      </section>
    </div>
    <aside class="panel part history" aria-label="协商记录">
      <h2>协商记录</h2>
      <EventHistory v-if="data.story.length" :events="data.story" />
      <p class="note">协商内容不作为证据提交法院。只有达成的方案才存证。</p>
    </aside>
  </div>
</template>

<style scoped>
.bar h2 {
  margin-right: 0;
}
.part {
  padding: 12px 16px;
}
.history {
  font-size: var(--t-table);
}
.history h2 {
  margin-bottom: 4px;
  font-size: var(--t-body);
}
</style>
