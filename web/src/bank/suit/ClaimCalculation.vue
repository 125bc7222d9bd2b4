<script setup lang="ts">
import { computed, ref } from 'vue'
import StatusBadge from '../../common/StatusBadge.vue'
import { longDate, monthDay, formatYuan } from '../../common/format'
import { sumAmounts } from '../suits/rows'
import { compareWithBookedPrincipal, lastInterestDay } from './balance-comparison'
import { describePenaltyRate, labelNoteOfStep } from './claim-wording'
import { formulaOfStep } from './figure-origin'
import type { SuitPageData, ClaimCalculationStep } from './types'

/**
 * The claim tab: the amount owed, its comparison with the bank's books, and each calculation step.
 */
const props = defineProps<{ page: SuitPageData }>()

const result = computed(() => props.page.suit?.result)
const cutoff = computed(() => props.page.suit?.claim?.cutoff ?? '')
const books = computed(() => compareWithBookedPrincipal(props.page))

const isFiled = computed(
  () => !!props.page.filed || (!!props.page.is_at_counter && !props.page.is_later_draft),
)
/**
 * Whether the complaint's amount is outdated, because it was filed or drafted on an earlier day.
 */
const isAmountOutdated = computed(
  () => isFiled.value || (!!props.page.reference && props.page.owed?.on !== cutoff.value),
)
const when = computed(() => (isFiled.value ? '起诉时' : isAmountOutdated.value ? '起草时' : ''))

const parts = computed(() => {
  const r = result.value
  const note = props.page.suit?.notes?.[0]
  if (!r) return []
  const one = props.page.suit?.notes?.length === 1
  const paid = note?.paid?.principal ?? '0.00'
  const isLump = props.page.suit?.notes?.some((each) => each.balance?.is_lump)
  return [
    {
      name: '尚欠本金',
      value: r.principal,
      says:
        one && note ? `借款 ${formatYuan(note.amount)}，已还 ${formatYuan(paid)}` : '各笔借据合计',
    },
    ...(isLump
      ? [
          {
            name: '利息',
            value: sumAmounts([r.interest, r.penalty, r.compound]),
            says: '账面未分列罚息、复利',
          },
        ]
      : [
          { name: '期内利息', value: r.interest, says: '到期前未付清的利息' },
          { name: '罚息', value: r.penalty, says: describePenaltyRate(r.notes ?? []) },
          { name: '复利', value: r.compound, says: '对未按期支付的利息计收的利息' },
        ]),
    ...(r.costs === '0.00' ? [] : [{ name: '费用', value: r.costs, says: '有凭证的律师费等' }]),
  ]
})

const GROUPS: [ClaimCalculationStep['kind'], string][] = [
  ['principal', '本金'],
  ['books', '账面欠息'],
  ['interest', '期内利息'],
  ['penalty', '罚息'],
  ['compound', '复利'],
  ['cost', '费用'],
  ['payment', '还款抵充'],
]
const groups = computed(() =>
  GROUPS.map(([kind, name]) => ({
    kind,
    name,
    steps: result.value?.steps.filter((step) => step.kind === kind) ?? [],
  })).filter((group) => group.steps.length > 0),
)
const closed = ref(new Set<string>())
const toggleStepGroup = (stepKind: string) =>
  closed.value.has(stepKind) ? closed.value.delete(stepKind) : closed.value.add(stepKind)

const PAID: Record<string, string> = {
  costs: '费用',
  interest: '期内利息',
  penalty: '罚息',
  compound: '复利',
  principal: '本金',
}
const describeCostOrPaymentStep = (step: ClaimCalculationStep): string => {
  if (step.kind === 'cost' || step.kind === 'books') return step.name ?? ''
  if (step.kind !== 'payment') return ''
  const paid = Object.entries(step.split ?? {}).filter(([, amount]) => amount !== '0.00')
  return '抵充' + paid.map(([name, amount]) => `${PAID[name]} ${formatYuan(amount)}`).join('、')
}
const noteOfStep = (step: ClaimCalculationStep): string =>
  labelNoteOfStep(step, props.page.suit?.notes ?? [])
/**
 * Returns a calculation step's interest periods, one for each table row. A step without periods
 * gets one empty entry, so that it still has a row.
 */
const ratePeriodsOfStep = (step: ClaimCalculationStep) => (step.parts?.length ? step.parts : [{}])
/** Returns the terms of the server's formula, one for each of the step's interest periods. */
const termsOfStep = (step: ClaimCalculationStep) =>
  formulaOfStep(step).split(' = ').pop()!.split(' + ')
</script>

<template>
  <section class="panel claim">
    <template v-if="result">
      <div class="total">
        <div>
          <p class="soft">暂计至 {{ longDate(lastInterestDay(page)) }}，{{ when }}欠款合计</p>
          <p class="figure num">{{ formatYuan(result.total) }}<small> 元</small></p>
        </div>
        <div class="agree">
          <StatusBadge :tone="books.tone">{{ books.word }}</StatusBadge>
          <p v-for="line in books.notes" :key="line" class="note">{{ line }}</p>
        </div>
      </div>
      <dl class="sums">
        <div v-for="part in parts" :key="part.name">
          <dt>{{ part.name }}</dt>
          <dd class="num">{{ formatYuan(part.value) }}</dd>
          <dd class="note">{{ part.says }}</dd>
        </div>
      </dl>
      <div class="wide" tabindex="0" role="region" aria-label="逐段计算">
        <table>
          <thead>
            <tr>
              <th>起始日</th>
              <th>截止日（不含）</th>
              <th class="right">天数</th>
              <th class="right">基数（元）</th>
              <th class="right">年利率</th>
              <th>算式</th>
              <th class="right">金额（元）</th>
            </tr>
          </thead>
          <tbody v-for="group in groups" :key="group.kind">
            <tr class="group">
              <th colspan="6" scope="rowgroup">
                <button
                  type="button"
                  :aria-expanded="!closed.has(group.kind)"
                  @click="toggleStepGroup(group.kind)"
                >
                  <i :class="{ up: !closed.has(group.kind) }" />{{ group.name }}
                </button>
              </th>
              <th class="right num">
                {{ group.kind === 'payment' ? '−' : ''
                }}{{ formatYuan(page.sums[group.kind] ?? '0.00') }}
              </th>
            </tr>
            <template v-if="!closed.has(group.kind)">
              <template v-for="(step, i) in group.steps" :key="i">
                <tr v-for="(part, k) in ratePeriodsOfStep(step)" :key="k" :class="{ more: k > 0 }">
                  <td class="num">{{ part.from ?? step.date ?? '' }}</td>
                  <td class="num">{{ part.to ?? '' }}</td>
                  <td class="right num">{{ part.days ?? '' }}</td>
                  <td class="right num">{{ part.base ? formatYuan(part.base) : '' }}</td>
                  <td class="right num">{{ part.rate ? `${part.rate}%` : '' }}</td>
                  <td class="soft">
                    <span v-if="!k && noteOfStep(step)" class="of-note">{{
                      noteOfStep(step)
                    }}</span>
                    <span v-if="part.base" class="num"
                      >{{ k ? '+ ' : '' }}{{ termsOfStep(step)[k] }}</span
                    >
                    <template v-else>{{ describeCostOrPaymentStep(step) }}</template>
                  </td>
                  <td
                    v-if="!k"
                    class="right num"
                    :class="{ joined: ratePeriodsOfStep(step).length > 1 }"
                    :rowspan="ratePeriodsOfStep(step).length"
                  >
                    {{ formatYuan(step.amount) }}
                    <p v-if="ratePeriodsOfStep(step).length > 1" class="note">
                      {{ ratePeriodsOfStep(step).length }} 行合计
                    </p>
                  </td>
                </tr>
              </template>
            </template>
          </tbody>
        </table>
      </div>
      <p class="foot note">
        计息算头不算尾；罚息在每次还款时四舍五入到分，标明“合计”的几行先求和。<template
          v-if="result.effective_rate && !page.suit?.basis"
          >全部息费折合年利率 {{ result.effective_rate }}%{{
            result.limit_24?.cut === '0.00' ? '，未超过 24%' : ''
          }}。</template
        >自 {{ monthDay(cutoff) }}起{{
          page.daily_all ? `每日增加约 ${formatYuan(page.daily_all)} 元` : '继续计息'
        }}，至清偿之日止{{ isFiled ? '（起诉时的请求）' : '' }}。
      </p>
    </template>
    <div v-else class="none">
      <h2>暂无法计算欠款</h2>
      <p class="soft">原因和处理方法见上方提示。</p>
    </div>
  </section>
</template>

<style scoped>
.total {
  display: flex;
  justify-content: space-between;
  align-items: flex-end;
  flex-wrap: wrap;
  gap: 8px 24px;
  padding: 18px 20px 14px;
}
.figure {
  font-size: 30px;
  line-height: 1.3;
  font-weight: 600;
}
.figure small {
  font-size: 15px;
  font-weight: 400;
}
.agree {
  display: flex;
  flex-direction: column;
  align-items: flex-end;
  gap: 4px;
}
.sums {
  display: flex;
  flex-wrap: wrap;
  border-block: 1px solid var(--line);
}
.sums > div {
  flex: 1 1 170px;
  padding: 12px 20px;
  box-shadow: 1px 0 var(--line);
}
.sums dt {
  color: var(--ink-2);
  font-size: 13px;
}
.sums dd:nth-child(2) {
  font-size: 18px;
  font-weight: 600;
}
.wide {
  overflow-x: auto;
}
table {
  font-size: var(--t-table);
}
th {
  color: var(--ink-3);
  white-space: nowrap;
}
th,
td {
  padding: 6px 10px;
}
th:first-child {
  padding-left: 20px;
}
td:first-child {
  padding-left: 34px;
}
th:last-child,
td:last-child {
  padding-right: 20px;
}
thead th {
  background: var(--sunk);
  border-bottom: 1px solid var(--line);
}
.group th {
  color: var(--ink);
  font-weight: 600;
  border-top: 1px solid var(--line);
  padding-top: 8px;
}
.group button {
  display: flex;
  align-items: center;
  gap: 8px;
  border: 0;
  background: none;
  padding: 0;
  font-weight: 600;
  cursor: pointer;
}
.group i {
  width: 6px;
  height: 6px;
  border: solid var(--ink-3);
  border-width: 0 2px 2px 0;
  transform: rotate(-45deg);
}
.group i.up {
  transform: rotate(45deg) translate(-2px, -2px);
}
.more td {
  padding-top: 0;
}
.of-note {
  margin-right: 8px;
}
.joined {
  border-left: 1px solid var(--line-strong);
}
.foot {
  padding: 12px 20px 14px;
  border-top: 1px solid var(--line);
  margin-top: 6px;
}
.none {
  padding: 40px 20px;
  text-align: center;
}
@media print {
  .wide {
    overflow: visible;
  }
  table {
    font-size: 8.5pt;
  }
  th,
  td,
  th:first-child,
  td:first-child,
  th:last-child,
  td:last-child {
    padding: 3px 5px;
  }
  td.soft .num {
    white-space: normal;
  }
}
</style>
