<script setup lang="ts">
import { ref, watch } from 'vue'
import DayField from '../../common/DayField.vue'
import { getDataOrThrow } from '../../common/client'
import { formatYuan, longDate } from '../../common/format'
import { useLoad } from '../../common/use-load'
import { bank } from '../api-client'
import { formatAmountOwed } from '../loan/amount-owed'
import { useCase } from './use-case'

/** What the debtor must pay on a later day. Nothing is loaded until a day is chosen. */
const theCase = useCase()
const day = ref<string>()
const { data, error, isLoading, reload } = useLoad(async () => {
  const path = { id: theCase.page.reference || theCase.page.id }
  const params = { path, query: { on: day.value! } }
  return day.value ? getDataOrThrow(bank.GET('/api/suits/{id}/debt', { params })) : undefined
})
watch([day, () => theCase.page], reload)
</script>

<template>
  <section aria-label="试算欠款">
    <DayField v-model="day" class="no-print" label="付款日" placeholder="付款日" />
    <p v-if="error" class="urgent" role="alert">{{ error }}</p>
    <template v-else-if="data && !isLoading">
      <dl>
        <div>
          <dt>{{ longDate(data.on) }}欠款</dt>
          <dd class="num">
            <span v-if="data.is_estimate && data.total" class="soon">估算 </span>
            <b>{{ formatAmountOwed(data) }}</b>
          </dd>
        </div>
        <div v-for="part in data.parts" :key="part.name">
          <dt>{{ part.name }}</dt>
          <dd class="num">{{ formatYuan(part.amount) }}</dd>
        </div>
      </dl>
      <p class="note">假设此前不再还款。{{ data.says }}</p>
    </template>
  </section>
</template>

<style scoped>
section {
  display: grid;
  gap: 4px;
  padding-top: 8px;
  border-top: 1px solid var(--line);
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
</style>
