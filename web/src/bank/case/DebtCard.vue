<script setup lang="ts">
import { computed, ref } from 'vue'
import { formatYuan, longDate } from '../../common/format'
import { hasPermission, session } from '../../common/session'
import { formatAmountOwed, type AmountOwed } from '../loan/amount-owed'
import { suitOrigin } from '../suit/types'
import LaterDebt from './LaterDebt.vue'
import StageItems from './StageItems.vue'
import { openReceiptForm } from './receipt'
import { actionsAt } from './stages'
import { useCase } from './use-case'

/** Today's debt, with what it leaves out, what stops it, and the way to confirm a balance. */
const props = defineProps<{ owed: AmountOwed }>()
const theCase = useCase()
const stage = (key: string) => theCase.beside.find((one) => one.key === key)
const money = computed(() => stage('money'))
const balance = computed(() => stage('balance'))
const summary = computed(() => theCase.timeline?.summary)

/**
 * More may have been recovered than is entered here: in an imported case without a stated total,
 * and after a fall of the books that no known money explains.
 */
const recovered = computed((): { name: string; sum?: string }[] => {
  const { recovered_in_all: inAll, recovered: sum, reference } = theCase.page
  if (!theCase.isFiled || !sum) return []
  if (inAll) return [{ name: theCase.page.lacks_later_cash ? '至少收回' : '累计收回', sum: inAll }]
  if (!suitOrigin(reference) && !theCase.page.lacks_later_cash) return [{ name: '已收回', sum }]
  return [{ name: '累计收回' }, ...(sum === '0.00' ? [] : [{ name: '已登记回款', sum }])]
})
/** A doubt about one of the parts stands beside that part's sum. */
const doubtAbout = (name: string) => summary.value?.doubts.find(({ part }) => part === name)
const otherDoubts = computed(() =>
  summary.value?.doubts.filter(({ part }) => !props.owed.parts?.some(({ name }) => name === part)),
)
const showsLaterDay = ref(false)
const daily = computed(
  () => props.owed.total && money.value?.owed?.find(({ code }) => code === 'daily'),
)
const provisional = computed(() =>
  money.value?.provisional_on
    ? money.value.owed?.filter(({ code }) => !/total|daily/.test(code))
    : [],
)
/** The state of the money is said only if the sums do not say it. */
const moneyState = computed(() =>
  /ok|warn/.test(money.value?.tone ?? '') ? money.value : undefined,
)
const adoption = computed(() =>
  props.owed.awaits_adoption
    ? theCase.stages.flatMap(({ acts }) => acts).find((one) => one.besidePaper && one.main)
    : undefined,
)
/** Both stages may offer 核定余额, which the court's operative part makes needless. */
const acts = computed(() => {
  const offered = new Map(actionsAt('debt', theCase.beside).map((action) => [action.key, action]))
  if (!adoption.value) return [...offered.values()]
  offered.delete('balance')
  return [adoption.value, ...offered.values()]
})
</script>

<template>
  <section class="panel owed" aria-label="当前欠款">
    <p class="soft">
      {{ owed.on === session?.today ? '今日' : longDate(owed.on) }}欠款
      <span v-if="owed.is_estimate && owed.total" class="soon">估算</span>
    </p>
    <b class="num" :class="{ soon: !owed.total }"
      >{{ formatAmountOwed(owed) }}<small v-if="owed.total"> 元</small></b
    >
    <p v-if="!owed.total || theCase.errors.timeline" class="soft">{{ owed.says }}</p>
    <dl>
      <div v-for="part in owed.parts" :key="part.name">
        <dt>{{ doubtAbout(part.name)?.name ?? part.name }}</dt>
        <dd class="num">
          <span v-if="doubtAbout(part.name)" class="soon">{{ doubtAbout(part.name)!.says }}</span>
          {{ formatYuan(part.amount) }}
        </dd>
      </div>
      <div v-for="part in provisional" :key="part.code">
        <dt>暂计{{ part.what }}</dt>
        <dd class="num">{{ formatYuan(part.owed) }}</dd>
      </div>
      <div v-for="doubt in owed.total ? otherDoubts : []" :key="doubt.name">
        <dt>{{ doubt.name }}</dt>
        <dd class="soon">{{ doubt.says }}</dd>
      </div>
      <div v-if="daily">
        <dt>每日增加</dt>
        <dd class="num">{{ formatYuan(daily.owed) }}</dd>
      </div>
      <div v-for="{ name, sum } in recovered" :key="name">
        <dt>{{ name }}</dt>
        <dd v-if="sum" class="num" :class="{ good: sum !== '0.00' }">{{ formatYuan(sum) }}</dd>
        <dd v-else class="soon">不详</dd>
      </div>
      <div v-if="moneyState">
        <dt>回款</dt>
        <dd :class="moneyState.tone === 'ok' ? 'good' : 'soon'">{{ moneyState.state }}</dd>
      </div>
    </dl>
    <p v-if="summary?.unentered_fall" class="stops">
      {{ longDate(summary.unentered_fall.after) }}之后至{{
        longDate(summary.unentered_fall.until)
      }}，账面减少 {{ formatYuan(summary.unentered_fall.amount) }} 元，回款未登记。
      <button
        v-if="theCase.isFiled && hasPermission('suit.mend')"
        type="button"
        class="link no-print"
        @click="openReceiptForm(theCase)"
      >
        登记这笔回款
      </button>
      <RouterLink
        v-else-if="hasPermission('suit.mend')"
        :to="`/loans/${theCase.page.id}`"
        class="no-print"
        >补录这笔还款</RouterLink
      >
    </p>
    <p v-for="words in money?.says" :key="words" class="soft">{{ words }}</p>
    <StageItems :items="money?.items ?? []" is-narrow />
    <section v-if="balance?.tone === 'warn'" class="stops" aria-label="余额核定">
      <p v-if="owed.total" class="soon">余额{{ balance.state }}</p>
      <StageItems :items="balance.items" is-narrow />
      <p v-for="words in balance.says" :key="words" class="soft">{{ words }}</p>
    </section>
    <StageItems v-else :items="balance?.items ?? []" is-narrow />
    <div class="basis">
      <details v-if="owed.total && summary && !theCase.errors.timeline" class="note">
        <summary>{{ summary.basis || '计算说明' }}</summary>
        <p>{{ owed.says }}</p>
      </details>
      <template v-for="action in acts" :key="action.key">
        <span v-if="action.not" class="note">{{ action.not }}</span>
        <button v-else type="button" class="link no-print" @click="theCase.open(action)">
          {{ action.name }}
        </button>
      </template>
      <button
        v-if="owed.total && owed.total !== '0.00'"
        type="button"
        class="link no-print"
        :aria-expanded="showsLaterDay"
        @click="showsLaterDay = !showsLaterDay"
      >
        试算
      </button>
    </div>
    <LaterDebt v-if="showsLaterDay" />
  </section>
</template>

<style scoped>
.owed {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 4px;
  padding: 12px 16px;
  font-size: var(--t-table);
  overflow-wrap: anywhere;
}
.owed > b {
  font-size: var(--t-figure);
  line-height: 1.2;
}
small {
  font-size: var(--t-body);
  font-weight: 400;
}
dl > div {
  display: flex;
  justify-content: space-between;
  gap: 12px;
  line-height: 24px;
}
dt {
  color: var(--ink-2);
}
.good {
  color: var(--ok);
}
.stops {
  display: grid;
  gap: 4px;
  padding: 6px 10px;
  background: var(--warn-soft);
  border-radius: var(--radius);
}
.basis {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  justify-content: space-between;
  gap: 0 12px;
}
</style>
