<script setup lang="ts">
import { computed } from 'vue'
import { formatYuan, longDate } from '../../common/format'
import { hasPermission } from '../../common/session'
import { suitOrigin } from '../suit/types'
import OwnColumn from './OwnColumn.vue'
import { useCase } from './use-case'

/** The parties, the loan with the bank's own columns, and the case's other loans. */
const theCase = useCase()
const summary = computed(() => theCase.timeline?.summary)
const loans = computed(() => theCase.beside.find(({ key }) => key === 'loans'))
const caseFields = computed(() => {
  const { reference, total, filed, case_number: number } = theCase.page
  const {
    is_entered: isEntered,
    claimed,
    written_off_on: writtenOff,
  } = theCase.timeline?.totals ?? {}
  const sued = isEntered ? claimed : theCase.isFiled && total
  const hasOwnNumber = (filed?.case_number || number) && !suitOrigin(reference)
  return [
    ['起诉金额', sued && formatYuan(sued)],
    ['核销日', writtenOff && longDate(writtenOff)],
    ['本行编号', hasOwnNumber && reference],
  ].filter((field): field is [string, string] => !!field[1])
})
</script>

<template>
  <section v-if="loans" class="panel" :aria-label="loans.name">
    <h2>{{ loans.name }}</h2>
    <p :class="{ soon: loans.tone === 'warn' }">{{ loans.state }}</p>
    <dl>
      <div v-for="({ name, says }, i) in loans.facts" :key="i">
        <dt>{{ name }}</dt>
        <dd>{{ says }}</dd>
      </div>
    </dl>
    <p v-for="{ key, name, to } in loans.acts" :key="key">
      <RouterLink :to="to!">{{ name }}</RouterLink>
    </p>
    <p v-for="words in loans.says" :key="words" class="note">{{ words }}</p>
  </section>
  <section v-if="summary?.parties.length" class="panel" aria-label="当事人概要">
    <h2>{{ theCase.isFiled ? '被告' : '债务人' }}</h2>
    <dl>
      <div v-for="({ name, says, mark }, i) in summary.parties" :key="i">
        <dt>{{ name }}</dt>
        <dd>
          {{ says }} <span v-if="mark" class="soon nowrap">{{ mark }}</span>
        </dd>
      </div>
    </dl>
  </section>
  <section class="panel" aria-label="贷款">
    <h2>贷款</h2>
    <dl>
      <div>
        <dt>合同</dt>
        <dd>
          <RouterLink :to="`/loans/${theCase.page.id}`">{{
            theCase.page.contract_no || '查看贷款'
          }}</RouterLink>
        </dd>
      </div>
      <div v-for="field in summary?.loan" :key="`${!field.memo} ${field.name}`" translate="no">
        <dt>{{ field.name }}</dt>
        <dd v-if="field.memo && hasPermission('suit.enter')" class="own">
          <OwnColumn :field="field" />
        </dd>
        <dd v-else>{{ field.says }}</dd>
      </div>
      <div v-for="[name, says] in caseFields" :key="name">
        <dt>{{ name }}</dt>
        <dd class="num">{{ says }}</dd>
      </div>
    </dl>
    <OwnColumn v-if="summary && hasPermission('suit.enter')" />
  </section>
</template>

<style scoped>
.panel {
  padding: 10px 16px;
  font-size: var(--t-table);
  overflow-wrap: anywhere;
}
h2 {
  margin-bottom: 2px;
  font-size: var(--t-body);
}
dl > div {
  display: flex;
  justify-content: space-between;
  gap: 16px;
  padding: 2px 0;
}
dt {
  flex: none;
  max-width: 55%;
  color: var(--ink-2);
}
dd {
  text-align: right;
}
.own {
  flex: 1;
}
</style>
