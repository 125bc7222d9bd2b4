<script setup lang="ts">
import { formatYuan } from '../../common/format'
import type { ListTotal as Total } from './total'

defineProps<{ count: number; total: Total; recovered: string; caveats: string[] }>()
</script>

<template>
  <p class="bar total">
    <span>
      共 {{ count }} 件，<template v-if="total.sum"
        >欠款合计 <b class="num">{{ formatYuan(total.sum) }} 元</b
        >{{ total.estimates ? `，其中 ${total.estimates} 件为估算` : '' }}</template
      ><template v-else>无可合计的欠款</template>{{ recovered && `，${recovered}` }}
    </span>
    <span v-for="caveat in caveats" :key="caveat" class="soft">{{ caveat }}</span>
    <span v-if="total.omitted.length" class="omitted">未计入：{{ total.omitted.join('；') }}</span>
  </p>
</template>

<style scoped>
.total {
  row-gap: 0;
  font-size: var(--t-table);
}
.omitted {
  color: var(--warn);
}
</style>
