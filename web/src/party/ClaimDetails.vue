<script setup lang="ts">
import { computed } from 'vue'
import LoanRecordsCompleteness from '../common/LoanRecordsCompleteness.vue'
import { longDate, formatYuan } from '../common/format'
import { NoBreak } from '../common/NoBreak'
import { describeRecords } from './display-text'
import DownloadButton from './DownloadButton.vue'
import FoundRepayments from './FoundRepayments.vue'
import { isOpen, currentDefendantApiUrl, served } from './suit'

const claim = computed(() => served.value.claim)
const parts = computed(() => {
  const { principal, interest, term_interest, penalty, compound, costs } = claim.value
  const kinds = {
    借款期内的利息: term_interest,
    '到期后的利息（罚息）': penalty,
    '利息的利息（复利）': compound,
  }
  const all = {
    没有还的本金: principal,
    ...(term_interest ? kinds : { 利息: interest }),
    银行追款的费用: costs,
  }
  return Object.entries(all).flatMap(([name, sum]) =>
    sum && sum !== '0.00' ? [{ name, sum }] : [],
  )
})
</script>

<template>
  <section class="card">
    <h2 class="title">这笔钱是怎么算的</h2>
    <ul class="parts">
      <li v-for="part in parts" :key="part.name">
        <span>{{ part.name }}</span><b class="num">{{ formatYuan(part.sum) }} 元</b>
      </li>
      <li class="all">
        <span>一共</span><b class="num">{{ formatYuan(claim.total) }} 元</b>
      </li>
    </ul>
    <div class="body">
      <p class="small">
        这是银行算的{{
          claim.until && `，算到 ${longDate(claim.until)}`
        }}。您觉得不对，请在答复里告诉法院。
      </p>
      <p v-if="claim.principal_paid" class="quote">
        <small>银行说已经还过</small
        ><NoBreak
          >本金 {{ formatYuan(claim.principal_paid) }} 元，{{
            claim.interest_paid
              ? `利息 ${formatYuan(claim.interest_paid)} 元`
              : '利息以还款记录为准'
          }}</NoBreak
        >
      </p>
    </div>
  </section>
  <section v-if="served.records" class="card">
    <h2>银行的还款记录全不全</h2>
    <div class="body">
      <p>
        <NoBreak>{{ describeRecords(served.records) }}</NoBreak>
      </p>
      <FoundRepayments />
      <p class="small">
        银行没有记下的还款，法院查不出来。<template v-if="isOpen"
          >有漏掉的，请交上转账截图或收据。</template
        >
      </p>
      <RouterLink v-if="isOpen" class="button quiet" to="/mine">交还款的证据</RouterLink>
      <details>
        <summary>法官看到的详细结果</summary>
        <LoanRecordsCompleteness :records="served.records" />
      </details>
    </div>
  </section>
  <section class="card">
    <h2>起诉状和其他文件</h2>
    <div class="body">
      <DownloadButton
        v-for="one in served.documents"
        :key="one.slot + one.sm3"
        :url="currentDefendantApiUrl(`suit/papers/${one.sm3}`)"
        :name="one.label"
        >打开{{ one.label }}</DownloadButton
      >
      <p v-if="claim.text" class="quote"><small>银行请求法院（诉讼请求）</small>{{ claim.text }}</p>
      <p v-if="claim.method" class="quote"><small>银行这样算利息</small>{{ claim.method }}</p>
    </div>
  </section>
</template>

<style scoped>
summary {
  min-height: var(--target);
  padding: 10px 0;
}
</style>
