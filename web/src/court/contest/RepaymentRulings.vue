<script setup lang="ts">
import { computed, nextTick, ref } from 'vue'
import { longDate, formatYuan } from '../../common/format'
import StatusBadge from '../../common/StatusBadge.vue'
import type { JudicialFindingRequest, RuledRepayment } from './contest'
import { useSending } from '../ui/sending'

/** The repayments in the plaintiff's records, each of which the judge adopts or declines. */
const props = defineProps<{
  repayments: RuledRepayment[]
  canFind: boolean
  send: (order: JudicialFindingRequest) => Promise<void>
}>()
const RULINGS = {
  open: '未计入重算的金额',
  counted: '已计入重算的金额',
  adopted: '已采纳',
  declined: '不予采纳',
}
/** The most repayments that the server accepts in one request. */
const KEYS_MAX = 400
const openKeys = computed(() =>
  props.repayments.flatMap((r) => (r.ruling === 'open' ? [r.key] : [])).slice(0, KEYS_MAX),
)
/**
 * Whether the judge can undo the ruling on this repayment in this list. One with a remark was
 * accepted through the finding on the repayments issue, and must be undone in that finding.
 */
const canReopen = (r: RuledRepayment) =>
  props.canFind && !r.remark && (r.ruling === 'adopted' || r.ruling === 'declined')
const nameOf = (r: RuledRepayment) =>
  `${r.kind_label}：${longDate(r.on)}，${formatYuan(r.amount)} 元`

const list = ref<HTMLElement>()
const decliningKey = ref('')
const reason = ref('')
const askReason = async (key: string) => {
  decliningKey.value = key
  reason.value = ''
  await nextTick()
  list.value?.querySelector('textarea')?.focus()
}
const { isSending, refusal, attempt } = useSending()
const rule = (order: JudicialFindingRequest) =>
  attempt(async () => {
    await props.send(order)
    if (order.keys?.includes(decliningKey.value)) decliningKey.value = ''
  })
</script>

<template>
  <div class="rulings">
    <ul ref="list">
      <li v-for="r in repayments" :key="r.key">
        <div class="choices" role="group" :aria-label="nameOf(r)">
          <span class="what">{{ nameOf(r) }}</span>
          <template v-if="canFind && r.ruling === 'open'">
            <StatusBadge tone="warn" plain>待认定</StatusBadge>
            <el-button type="primary" @click="rule({ act: 'adopt', keys: [r.key] })"
              >采纳</el-button
            >
            <el-button :aria-expanded="decliningKey === r.key" @click="askReason(r.key)"
              >不予采纳</el-button
            >
          </template>
          <b v-else>{{ RULINGS[r.ruling] }}</b>
          <el-button v-if="canReopen(r)" @click="rule({ act: 'reopen', keys: [r.key] })"
            >重新认定</el-button
          >
        </div>
        <p v-if="r.text" class="soft">理由：{{ r.text }}</p>
        <p v-if="r.remark" class="note">{{ r.remark }}</p>
        <form
          v-if="canFind && r.ruling === 'open' && decliningKey === r.key"
          class="fields"
          @submit.prevent="rule({ act: 'decline', keys: [r.key], text: reason })"
        >
          <label class="wide"
            >不予采纳的理由<textarea v-model="reason" rows="2" maxlength="500" required />
          </label>
          <p class="wide">
            <el-button type="primary" native-type="submit" :loading="isSending"
              >确认不予采纳</el-button
            >
            <el-button @click="decliningKey = ''">取消</el-button>
          </p>
        </form>
      </li>
    </ul>
    <p v-if="refusal" class="refusal" role="alert">{{ refusal }}</p>
    <p v-if="canFind && openKeys.length" class="choices">
      <el-button v-if="openKeys.length > 1" @click="rule({ act: 'adopt', keys: openKeys })"
        >采纳待认定的 {{ openKeys.length }} 笔</el-button
      >
      <span class="note">采纳的还款从欠款中扣减。全部认定后方可生成判决书草稿。</span>
    </p>
  </div>
</template>

<style scoped src="../ui/fields.css"></style>
<style scoped>
ul + * {
  margin-top: 6px;
}
ul {
  border-top: 1px solid var(--line);
}
li {
  padding: 6px 0;
  border-bottom: 1px solid var(--line);
}
.what {
  margin-right: auto;
}
.choices .el-button {
  margin-left: 0;
}
</style>
