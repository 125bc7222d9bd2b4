<script setup lang="ts">
import { computed } from 'vue'
import { formatYuan } from '../../common/format'
import type { Column, Debt, Field, Sheet } from './types'

/** One row's debt as a sum in yuan, for a person to confirm, and the sheet's own total. */
const props = defineProps<{ sheet: Sheet; debt: Debt; fields: Field[]; isFixed: boolean }>()
const emit = defineEmits<{ change: [sheet: Sheet] }>()

const isOutdated = computed(() => !props.debt.parts.length)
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
    <p class="line">
      <span v-if="isOutdated" class="soft">正在计算</span>
      <span v-else translate="no"
        >{{ listed(debt.parts, ' + ') }} = <b class="nowrap">{{ formatYuan(debt.sum) }} 元</b></span
      >
      <label v-if="!isFixed" class="nowrap">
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
    <p v-if="unused.length && !isOutdated" class="soft">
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
      <span v-if="debt.fitting_rows && !isOutdated" class="note"
        >{{ debt.fitting_rows }} 行相符</span
      >
    </p>
    <template v-if="difference">
      <p class="urgent">
        {{ difference.rows }} 行与合计不符{{ isFixed ? '' : '，不予导入' }}。第
        {{ difference.line }} 行各项之和为 {{ formatYuan(difference.sum) }} 元，表中的合计为
        {{ formatYuan(difference.total) }} 元。
      </p>
      <p v-if="proposal.length">
        与合计相符的是：<span translate="no">{{ proposal.map((c) => c.heading).join(' + ') }}</span
        >。<template v-if="added.length"
          >改用后，<span translate="no">{{ added.join('，') }}</span
          >；属于其他项目的，请在上表改选。</template
        >
      </p>
      <p v-if="!isFixed">
        <el-button v-if="proposal.length" @click="adoptProposal">改用这几列</el-button>
        <el-button @click="chooseTotal('')">该合计不是全部欠款</el-button>
      </p>
    </template>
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
