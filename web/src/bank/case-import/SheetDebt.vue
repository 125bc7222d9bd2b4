<script setup lang="ts">
import { computed } from 'vue'
import { formatYuan } from '../../common/format'
import DebtAnswer from './DebtAnswer.vue'
import { REASON_LEAD } from './debt-parts'
import type { Column, Debt, Field, Sheet } from './types'

/** One row's debt as a sum in yuan, and the sheet's own total. A person confirms the sum by a tick.
 * If the server has a question, he types the debt instead, and sees the sum only afterwards. */
const props = defineProps<{ sheet: Sheet; debt: Debt; fields: Field[]; isFixed: boolean }>()
const emit = defineEmits<{ change: [sheet: Sheet] }>()

const isOutdated = computed(() => !props.debt.parts.length)
const question = computed(() => props.debt.question)
const hidesSum = computed(
  () => !!question.value && (!question.value.amount || !!question.value.fault),
)
const difference = computed(() => (isOutdated.value ? undefined : props.debt.difference))
const proposal = computed(() => (props.isFixed ? [] : (difference.value?.proposal ?? [])))
const unused = computed(() =>
  props.debt.unused.filter(({ heading }) => heading !== props.debt.total),
)
const totals = computed(() =>
  [props.debt.total, ...unused.value.map(({ heading }) => heading)].filter((one) => !!one),
)
const listed = (amounts: Debt['parts'], between: string) =>
  amounts.map(({ heading, amount }) => `${heading} ${formatYuan(amount)}`).join(between)
const fieldOf = (use: string) => props.fields.find(({ value }) => value === use)
const added = computed(() =>
  proposal.value
    .filter(({ heading }) =>
      props.sheet.columns.some((c) => c.heading === heading && c.use === 'text'),
    )
    .map(({ heading, use }) => `“${heading}”计入${fieldOf(use)?.label}`),
)

const changeDebt = (change: Partial<Debt>) =>
  emit('change', { ...props.sheet, debt: { ...props.debt, ...change } })
const chooseTotal = (total: string) => changeDebt({ total, fitting_rows: 0, difference: undefined })
const typeDebt = (amount: string) =>
  changeDebt({
    question: { ...question.value!, amount, fault: undefined },
    parts: [],
    reason: undefined,
    needs_confirmation: true,
  })
const adoptProposal = () => {
  const columns = props.sheet.columns.map((column): Column => {
    const proposed = proposal.value.find(({ heading }) => heading === column.heading)
    if (proposed) return { ...column, ...proposed }
    return fieldOf(column.use)?.is_debt_part ? { ...column, use: 'text', unit: undefined } : column
  })
  emit('change', { ...props.sheet, columns })
}
</script>

<template>
  <div
    class="remarks debt"
    :class="{ open: debt.needs_confirmation }"
    role="group"
    aria-label="欠款构成"
  >
    <h3>
      欠款构成<span v-if="!isOutdated" class="note beside">以第 {{ debt.line }} 行为例</span>
    </h3>
    <template v-if="question && !isFixed">
      <p>
        本表没有欠款合计，利息可能重复或遗漏。请在本行系统中查出
        <b translate="no">{{ question.loan }} {{ question.borrower }}</b>
        截至
        <b class="nowrap">{{ question.balance_on || '余额基准日' }}</b> 的本息合计，含罚息和复利。
      </p>
      <DebtAnswer
        :key="question.loan"
        label="本行系统中的欠款（元）"
        :value="question.amount"
        action="核对欠款"
        @finish="typeDebt"
      />
      <p v-if="question.fault" class="urgent">{{ question.fault }}</p>
    </template>
    <p v-if="!hidesSum" class="line">
      <span v-if="isOutdated" class="soft">正在计算</span>
      <span v-else translate="no"
        >{{ listed(debt.parts, ' + ') }} = <b class="nowrap">{{ formatYuan(debt.sum) }} 元</b></span
      >
      <template v-if="question">
        <span v-if="debt.fitting_rows && !isOutdated"
          >与{{ isFixed ? '提交人' : '' }}所填的欠款相符</span
        >
      </template>
      <label v-else-if="!isFixed" class="nowrap">
        <input
          type="checkbox"
          :checked="!debt.needs_confirmation"
          :disabled="isOutdated"
          aria-label="已核对欠款构成"
          @change="changeDebt({ needs_confirmation: !debt.needs_confirmation })"
        />
        已核对
      </label>
    </p>
    <p v-if="unused.length && !isOutdated && !hidesSum" class="soft">
      未计入欠款：<span translate="no">{{ listed(unused, '；') }}</span>
    </p>
    <p v-if="isFixed ? debt.total : totals.length" class="line">
      <span v-if="isFixed"
        >表中的欠款合计：<span translate="no">{{ debt.total }}</span></span
      >
      <label v-else>
        表中的欠款合计
        <select
          :value="debt.total ?? ''"
          @change="chooseTotal(($event.target as HTMLSelectElement).value)"
        >
          <option value="">无，不核对</option>
          <option v-for="heading in totals" :key="heading" :value="heading" translate="no">
            {{ heading }}
          </option>
        </select>
      </label>
      <span v-if="debt.fitting_rows && !isOutdated && !question" class="note"
        >{{ debt.fitting_rows }} 行相符</span
      >
    </p>
    <template v-if="difference">
      <p v-if="question" class="urgent">
        两者不符：表中各项之和为 {{ formatYuan(difference.sum) }} 元，所填的欠款为
        {{ formatYuan(difference.total) }} 元。
      </p>
      <p v-else class="urgent">
        {{ difference.rows }} 行与合计不符{{ isFixed ? '' : '，不予导入' }}。第
        {{ difference.line }} 行各项之和为 {{ formatYuan(difference.sum) }} 元，表中的合计为
        {{ formatYuan(difference.total) }} 元。
      </p>
      <p v-if="proposal.length">
        与{{ question ? '所填的欠款' : '合计' }}相符的是：<span translate="no">{{
          proposal.map((c) => c.heading).join(' + ')
        }}</span
        >。<template v-if="added.length"
          >改用后，<span translate="no">{{ added.join('，') }}</span
          >；属于其他项目的，请在下表改选。</template
        >
      </p>
      <p v-if="!isFixed && (proposal.length || !question)">
        <el-button v-if="proposal.length" @click="adoptProposal">改用这几列</el-button>
        <el-button v-if="!question" @click="chooseTotal('')">该合计不是全部欠款</el-button>
      </p>
      <DebtAnswer
        v-if="question && !isFixed"
        label="不改各列的理由"
        :value="debt.reason"
        action="按现有各列导入"
        is-wide
        @finish="changeDebt({ reason: $event })"
      />
    </template>
    <p v-if="debt.reason" class="soon">
      {{ REASON_LEAD }}<span translate="no">{{ debt.reason }}</span>
    </p>
  </div>
</template>

<style scoped>
.debt {
  border-top: 1px solid var(--line-strong);
}
h3 {
  margin: 0;
  font-size: inherit;
}
.beside {
  margin-left: 8px;
  font-weight: normal;
}
.line {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 4px 16px;
}
.open {
  background: var(--warn-soft);
}
</style>
