<script setup lang="ts">
import { formatYuan, longDate } from '../../common/format'
import type { JudgmentStage } from './types'

/** A table of the claimed and awarded amounts side by side, or of the amounts owed today. */
defineProps<{ stage: JudgmentStage }>()
</script>

<template>
  <table v-if="stage.sums?.length">
    <thead>
      <tr>
        <th><span class="sr">项目</span></th>
        <th class="right">本行请求（元）</th>
        <th class="right">{{ stage.name === '调解书' ? '调解约定' : '法院支持' }}（元）</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="row in stage.sums" :key="row.what">
        <th scope="row">{{ row.what }}</th>
        <td class="right num">{{ row.asked ? formatYuan(row.asked) : '未登记' }}</td>
        <td class="right num" :class="{ less: row.is_less }">
          {{ row.given ? formatYuan(row.given) : '待登记'
          }}<span v-if="row.is_less" class="sr">，少于请求</span>
        </td>
      </tr>
    </tbody>
  </table>
  <template v-for="row in stage.sums" :key="row.what">
    <p v-if="row.note" class="note">{{ row.what }}{{ row.note }}。</p>
  </template>
  <table v-if="stage.owed?.length">
    <thead>
      <tr>
        <th><span class="sr">项目</span></th>
        <th class="right">
          {{ stage.provisional_on ? `暂计至${longDate(stage.provisional_on)}` : '当前欠款' }}（元）
        </th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="row in stage.owed" :key="row.code" :class="{ total: row.code === 'total' }">
        <th scope="row">{{ row.what }}</th>
        <td class="right num">{{ formatYuan(row.owed) }}</td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
table {
  width: auto;
  justify-self: start;
}
th,
td {
  padding: 3px 0 3px 32px;
}
th:first-child {
  padding-left: 0;
}
thead th {
  font-size: 12px;
  color: var(--ink-3);
}
tbody tr > * {
  border-top: 1px solid var(--line);
}
.total > * {
  font-weight: 600;
}
</style>
