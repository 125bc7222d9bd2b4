<script setup lang="ts">
import { formatYuan } from '../../common/format'
import type { CaseStage } from '../case/types'

/** The claimed and awarded amounts side by side. */
defineProps<{ stage: CaseStage }>()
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
.less {
  color: var(--bad);
  font-weight: 600;
}
thead th {
  font-size: 12px;
  color: var(--ink-3);
}
tbody tr > * {
  border-top: 1px solid var(--line);
}
</style>
