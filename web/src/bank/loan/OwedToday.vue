<script setup lang="ts">
import { longDate, formatYuan } from '../../common/format'
import type { AmountOwed } from './amount-owed'

/** Shows the amount owed today. `booked` is the principal in the bank's books, if also shown. */
defineProps<{ owed: AmountOwed; booked?: string }>()
</script>

<template>
  <section class="panel owed" aria-label="当前欠款">
    <p v-if="owed.total">
      <span class="soft">{{ longDate(owed.on) }}欠款</span>&ensp;<b class="num"
        >{{ formatYuan(owed.total) }} 元</b
      >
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
  gap: 4px 24px;
}
.owed {
  padding: 12px 16px;
  margin-bottom: var(--s4);
}
b {
  font-size: 20px;
}
dl > div {
  display: flex;
  gap: 6px;
}
.says {
  flex: 1 0 100%;
}
</style>
