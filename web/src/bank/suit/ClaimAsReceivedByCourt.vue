<script setup lang="ts">
import { computed } from 'vue'
import { formatYuan } from '../../common/format'
import type { SuitPageData } from './types'

/** For a suit whose draft was lost in a restore: shows the claim as the court received it. */
const props = defineProps<{ page: SuitPageData }>()

const parts = computed(() => {
  const r = props.page.suit?.result
  const all = [
    ['本金', r?.principal],
    ['期内利息', r?.interest],
    ['罚息', r?.penalty],
    ['复利', r?.compound],
  ]
  return all.filter((part): part is [string, string] => !!part[1])
})
</script>

<template>
  <section class="panel taken">
    <p class="soft">法院所收申请载明的欠款合计</p>
    <p v-if="page.total" class="figure num">{{ formatYuan(page.total) }}<small> 元</small></p>
    <p v-else class="figure">金额不明</p>
    <dl>
      <template v-for="[name, amount] in parts" :key="name">
        <dt>{{ name }}</dt>
        <dd class="num">{{ formatYuan(amount) }}</dd>
      </template>
    </dl>
    <p class="note">
      本案依法院清单接管：原稿和计算步骤已随数据库丢失。已提交的文书可在“诉讼案件”中展开本案查看。法院要求补正时，请重新起草。
    </p>
  </section>
</template>

<style scoped>
.taken {
  padding: var(--s4);
}
.figure {
  font-size: 30px;
  font-weight: 600;
}
small {
  font-size: var(--t-body);
}
dl {
  display: grid;
  grid-template-columns: 90px 140px;
  gap: 4px 12px;
  margin: 12px 0;
}
dt {
  color: var(--ink-3);
}
dd {
  text-align: right;
}
</style>
