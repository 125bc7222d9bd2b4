<script setup lang="ts">
import { computed, reactive } from 'vue'
import EmptyState from '../../common/EmptyState.vue'
import HelpLink from '../../common/HelpLink.vue'
import StatusBadge from '../../common/StatusBadge.vue'
import { getDataOrThrow } from '../../common/client'
import { useLoad } from '../../common/use-load'
import { hasPermission } from '../../common/session'
import { bank } from '../api-client'
import { drafting } from './drafting'
import { DECLARE_DUE, SUE_ON_BOOKS } from './rows'

const DUE_CHAPTER = 'due.html'
const BOOKS_CHAPTER = 'books.html'

/**
 * A loan's screening results: each problem with its meaning and remedy, then the checks that passed
 * and those that could not run.
 */
const props = defineProps<{ id: string }>()
const emit = defineEmits<{ draft: [decisions: Record<string, string>] }>()

const { data, error, reload } = useLoad(() =>
  getDataOrThrow(bank.GET('/api/loans/{id}', { params: { path: { id: props.id } } })),
)
const screeningResultsOfGrade = (grade: string) =>
  data.value?.findings.filter((f) => f.grade === grade) ?? []
const stops = computed(() => screeningResultsOfGrade('stop'))
const open = computed(() => [...stops.value, ...screeningResultsOfGrade('notice')])
const fixed = computed(() => [
  ...new Set(screeningResultsOfGrade('fixed').map((finding) => finding.reason)),
])
/**
 * Whether the user may override every problem that blocks the suit. Each override needs a reason,
 * which the reviewer sees.
 */
const canOverride = computed(
  () => stops.value.length > 0 && stops.value.every((finding) => finding.can_decide),
)
const reasons = reactive<Record<string, string>>({})
const isNotDue = computed(() => stops.value.some((finding) => finding.code === 'not_due'))
const decisions = computed<Record<string, string>>(() =>
  isNotDue.value ? { ...reasons, not_due: reasons.not_due?.trim() || DECLARE_DUE } : { ...reasons },
)
const isReady = computed(() =>
  stops.value.every((finding) => decisions.value[finding.code]?.trim()),
)
const offersBooks = computed(() => stops.value.some((finding) => finding.offers_books))
const isReadyForBooks = computed(() =>
  stops.value.every((finding) => finding.offers_books || decisions.value[finding.code]?.trim()),
)
/** The claim starts from the books unasked, but a reason can keep the records. */
const mayKeepRecords = computed(
  () =>
    !stops.value.length &&
    hasPermission('suit.draft') &&
    screeningResultsOfGrade('fixed').some(
      (finding) => finding.code === 'books' && finding.can_decide,
    ),
)
const keepRecords = () => {
  const why = reasons.balance!
  emit('draft', { balance: why, books_gap: why, books_less: why })
}
/** The rules that could not run, grouped by reason. */
const unchecked = computed(() => {
  const names = new Map<string, string[]>()
  for (const { name, says } of data.value?.unchecked ?? [])
    names.set(says, [...(names.get(says) ?? []), name])
  return names
})
</script>

<template>
  <div class="peek">
    <EmptyState v-if="error" kind="error" title="筛查结果加载失败" :says="error">
      <el-button size="small" @click="reload">重试</el-button>
    </EmptyState>
    <EmptyState v-else-if="!data" kind="loading" />
    <template v-else>
      <ul v-if="open.length" class="findings">
        <li v-for="(finding, i) in open" :key="i">
          <StatusBadge :tone="finding.grade === 'stop' ? 'bad' : 'warn'" plain class="reason">{{
            finding.reason
          }}</StatusBadge>
          <p v-if="finding.effect">{{ finding.effect }}。</p>
          <p v-if="finding.remedy" class="remedy">{{ finding.remedy }}。</p>
          <RouterLink v-if="finding.code === 'unconfirmed'" to="/robots/recognitions"
            >前往核对</RouterLink
          >
          <RouterLink
            v-if="finding.code === 'misread'"
            :to="{ path: '/robots/recognitions', query: { contract: data.contract_no } }"
            >前往更正</RouterLink
          >
          <el-input
            v-if="canOverride && hasPermission('suit.draft') && finding.grade === 'stop'"
            v-model="reasons[finding.code]"
            size="small"
            maxlength="200"
            :placeholder="`继续起诉的理由（${finding.code === 'not_due' ? '选填，' : ''}复核人可见）`"
            :aria-label="`${finding.reason}：继续起诉的理由`"
          />
        </li>
        <li v-if="canOverride && hasPermission('suit.draft')">
          <el-button
            type="primary"
            size="small"
            :disabled="!isReady || drafting.isRunning"
            @click="emit('draft', decisions)"
            >{{ isNotDue ? DECLARE_DUE : '说明理由' }}，生成起诉材料</el-button
          >
          <el-button
            v-if="offersBooks"
            size="small"
            :disabled="!isReadyForBooks || drafting.isRunning"
            @click="emit('draft', { ...decisions, balance: SUE_ON_BOOKS })"
            >{{ SUE_ON_BOOKS }}{{ isNotDue ? '并宣布提前到期' : '' }}</el-button
          >
          <HelpLink v-if="offersBooks" :chapter="BOOKS_CHAPTER" />
          <HelpLink v-else-if="isNotDue" :chapter="DUE_CHAPTER" />
        </li>
      </ul>
      <ul class="passed">
        <li>
          <RouterLink :to="`/suits/${id}`">{{
            stops.length ? '打开该笔贷款，补填缺少的内容' : '查看欠款计算和起诉状'
          }}</RouterLink>
        </li>
        <li v-for="rule in data.passed" :key="rule.name">
          <StatusBadge tone="ok" plain>{{ rule.name }}</StatusBadge><span>{{ rule.says }}</span>
        </li>
        <li v-for="says in fixed" :key="says">
          <span class="note">无需处理</span><span>{{ says }}</span>
        </li>
        <li v-if="mayKeepRecords">
          <el-button
            size="small"
            :disabled="!reasons.balance?.trim() || drafting.isRunning"
            @click="keepRecords"
            >改按记录</el-button
          >
          <el-input
            v-model="reasons.balance"
            size="small"
            maxlength="200"
            placeholder="按还款记录起诉的理由（复核人可见）"
            aria-label="按还款记录起诉的理由"
          />
        </li>
        <li v-for="[why, names] in unchecked" :key="why">
          <StatusBadge tone="wait" plain>未检查</StatusBadge
          ><span>{{ names.join('、') }}：{{ why }}</span>
        </li>
      </ul>
    </template>
  </div>
</template>

<style scoped>
.peek {
  display: grid;
  grid-template-columns: minmax(0, 400px) minmax(0, 1fr);
  gap: var(--s5);
}
.findings {
  display: grid;
  gap: 12px;
  align-content: start;
}
.findings p {
  margin-top: 2px;
  color: var(--ink-2);
}
.findings .remedy {
  color: var(--ink);
}
.findings .el-input {
  margin-top: 6px;
}
.reason {
  white-space: normal;
  align-items: baseline;
  line-height: 1.6;
}
.passed {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(300px, 1fr));
  gap: 4px var(--s5);
  align-content: start;
}
.passed:first-child,
.peek > :only-child {
  grid-column: 1 / -1;
}
.passed li {
  display: flex;
  align-items: start;
  gap: 10px;
}
.passed li > :first-child:not(:only-child) {
  width: 86px;
  flex: none;
}
.passed li > span:last-child {
  color: var(--ink-2);
}
@media (max-width: 1000px) {
  .peek {
    grid-template-columns: minmax(0, 1fr);
  }
  .passed {
    grid-template-columns: minmax(0, 1fr);
  }
}
</style>
