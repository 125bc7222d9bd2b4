<script setup lang="ts">
import { computed, ref } from 'vue'
import StatusBadge from '../../common/StatusBadge.vue'
import { formatYuan } from '../../common/format'
import MonthCells from './MonthCells.vue'
import { LOOKS, lookOf, repeatsBalance } from './month'
import { remarksOf, VERDICTS } from './remarks'
import type { Item } from './types'

/** What the import would do with one loan or case. `common` has the sentences said above it. */
const props = defineProps<{ item: Item; common: string[]; isLoan: boolean; isLater: boolean }>()
const CHANGES_SHOWN = 8
const look = computed(() => {
  const key = props.isLater && lookOf(props.item)
  return key ? LOOKS[key] : undefined
})
const badge = computed(() => look.value ?? VERDICTS[props.item.verdict])
const showsAll = ref(false)
const allChanges = computed(() =>
  props.item.changes
    .filter((change) => !props.isLater || !repeatsBalance(props.item, change))
    .sort((a, b) => Number(!a.conflict) - Number(!b.conflict)),
)
const changes = computed(() =>
  allChanges.value.slice(0, showsAll.value ? undefined : CHANGES_SHOWN),
)
const remarks = computed(() =>
  remarksOf(props.item)
    .map((one) => ({ ...one, isCommon: props.common.includes(one.text) }))
    .filter((one) => !one.isCommon || !look.value || props.item.verdict === 'new')
    .sort((a, b) => Number(a.isCommon) - Number(b.isCommon)),
)
const withGroupedDigits = (text: string) =>
  /^[1-9]\d*\.\d\d$/.test(text) ? formatYuan(text) : text
const differs = computed(() => {
  const { bank_balance: booked, debt_on_balance_day: calculated } = props.item
  return !!booked && !!calculated && booked !== calculated
})
</script>

<template>
  <tr>
    <td>
      <StatusBadge :tone="badge.tone">{{ badge.name }}</StatusBadge>
      <p v-if="item.line" class="note" :title="item.sheet">第 {{ item.line }} 行</p>
    </td>
    <td>
      {{ item.borrower }}
      <p class="note" translate="no">{{ item.contract_no || item.sheet }}</p>
      <p v-if="isLoan && !isLater" class="note">
        <span v-for="(fact, i) in item.facts" :key="i" class="fact">
          {{ fact.label }} <span translate="no">{{ withGroupedDigits(fact.value) }}</span>
        </span>
      </p>
    </td>
    <MonthCells v-if="isLater" :item="item" />
    <template v-else>
      <td v-if="item.bank_balance" class="right" data-label="账面余额">
        <span class="num">{{ formatYuan(item.bank_balance) }}</span>
        <p class="note">{{ item.balance_on }}</p>
      </td>
      <td v-else></td>
      <td v-if="isLoan && item.debt_on_balance_day" class="right" data-label="系统试算">
        <span class="num">{{ formatYuan(item.debt_on_balance_day) }}</span>
        <p v-if="differs" class="note soon">与账面不同</p>
      </td>
      <td v-else-if="isLoan"></td>
    </template>
    <td v-if="item.debt_today" class="right" data-label="今日欠款">
      <span class="num">{{ formatYuan(item.debt_today) }}</span>
    </td>
    <td v-else></td>
    <td v-if="item.deadline_on && !isLater" data-label="最近的期限">
      <span class="num">{{ item.deadline_on }}</span>
      <p class="note">{{ item.deadline_label }}</p>
    </td>
    <td v-else-if="!isLater"></td>
    <td>
      <p v-if="look?.says">{{ look.says }}</p>
      <slot />
      <p v-for="(change, i) in changes" :key="i" :class="{ soon: change.conflict }">
        {{ change.label }}：<span translate="no"
          >{{ withGroupedDigits(change.before) || '未填' }} →
          <b>{{ withGroupedDigits(change.after) }}</b></span
        >
        <template v-if="change.conflict">（不覆盖：{{ change.conflict }}）</template>
      </p>
      <p v-if="allChanges.length > changes.length">
        <button type="button" class="link" @click="showsAll = true">
          显示全部 {{ allChanges.length }} 处变更
        </button>
      </p>
      <component
        :is="one.isCommon ? 'span' : 'p'"
        v-for="(one, i) in remarks"
        :key="`remark ${i}`"
        class="remark"
        :class="one.look"
        :title="one.isCommon ? one.text : undefined"
      >
        <span v-if="one.place" translate="no">{{ `${one.place} ` }}</span>{{
          one.isCommon ? one.name : one.text
        }}
      </component>
    </td>
  </tr>
</template>

<style scoped>
span.remark,
.fact {
  display: inline-block;
  margin-right: 12px;
}
</style>
