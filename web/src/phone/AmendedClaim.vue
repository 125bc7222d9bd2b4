<script setup lang="ts">
import { longDate, monthDay, formatYuan } from '../common/format'
import { NoBreak } from '../common/NoBreak'
import { partNames, type SuitStatus } from './display-text'

/** Shows the bank's amendments to its claim, once the court has received them. */
defineProps<{ standing: SuitStatus }>()

const describeAmendedAmounts = ({ parts }: SuitStatus['amendments'][number]): string => {
  if (!parts) return ''
  const names = partNames({ is_lump: parts.penalty === '0.00' && parts.compound === '0.00' })
  const sums = names
    .filter(([key]) => parts[key] !== '0.00')
    .map(([key, name]) => `${name} ${formatYuan(parts[key])} 元`)
  return `${sums.join('，')}${parts.until ? `，算到 ${longDate(parts.until)}` : ''}。`
}
</script>

<template>
  <section id="amended" class="card">
    <h2>银行申请更改起诉金额</h2>
    <ul v-for="(a, i) in standing.amendments" :key="i" class="parts">
      <li>
        <span>原来</span><b class="num">{{ formatYuan(a.before) }}</b>
      </li>
      <li>
        <span>{{ a.is_granted ? '改为' : '申请改为' }}</span><b class="num">{{
          a.after ? formatYuan(a.after) : '请看文书'
        }}</b>
        <p class="small">
          <NoBreak
            >法院{{ a.on ? ` ${monthDay(a.on)}` : '' }}收到，{{
              a.is_granted ? '已经准许' : '还没有准许'
            }}。{{ describeAmendedAmounts(a) }}</NoBreak
          >
        </p>
      </li>
    </ul>
  </section>
</template>
