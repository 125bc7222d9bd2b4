<script setup lang="ts">
import { longDate, formatYuan } from '../../common/format'
import { formatAmountOwed, type AmountOwed } from './amount-owed'

/** Today's debt. `booked` is the principal in the bank's books. */
defineProps<{ owed: AmountOwed; booked?: string }>()
</script>

<template>
  <section class="panel owed" aria-label="当前欠款">
    <p>
      <span class="soft">{{ longDate(owed.on) }}欠款</span>
      <b class="num">{{ formatAmountOwed(owed) }}{{ owed.total && ' 元' }}</b>
    </p>
    <dl v-if="owed.parts?.length">
      <div v-for="part in owed.parts" :key="part.name">
        <dt class="soft">{{ part.name }}</dt>
        <dd class="num">{{ formatYuan(part.amount) }}</dd>
      </div>
    </dl>
    <p class="note says">
      {{ owed.says }}<template v-if="owed.buyer">受让人：{{ owed.buyer }}。</template
      ><template v-if="owed.notified_on"
        >转让通知已于{{ longDate(owed.notified_on) }}送达债务人。</template
      ><template v-else-if="owed.is_sold"
        >转让通知的送达尚未登记：请在“贷款状态”记录中补填。</template
      ><template v-if="booked && owed.principal && booked !== owed.principal"
        >此处本金与账面不同：还款按合同约定的顺序抵充，未逾期的借据不计入。</template
      >
    </p>
  </section>
</template>

<style scoped>
.owed,
dl {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 2px 16px;
}
.owed {
  padding: 10px 20px;
  margin-bottom: var(--s3);
}
b {
  margin-left: 8px;
  font-size: 20px;
}
dl > div {
  display: flex;
  gap: 6px;
  font-size: var(--t-table);
}
.says {
  flex: 1 0 100%;
}
</style>
