<script setup lang="ts">
import { ref } from 'vue'

/** The imported cases that lack a day on which a deadline depends. */
defineProps<{
  cases: {
    reference: string
    borrower: string
    case_number: string
    sub_branch: string
    lacks: string[]
  }[]
}>()
const PAGE_ROWS = 100
const shown = ref(PAGE_ROWS)
</script>

<template>
  <section class="panel" aria-label="日期不详的案件">
    <div class="bar">
      <h2>日期不详的案件 {{ cases.length }} 件</h2>
      <span class="note">请查阅案卷，在该案的“期限”中登记或更正，以免错过期限。</span>
    </div>
    <table class="sheet">
      <thead>
        <tr>
          <th>借款人</th>
          <th>案号</th>
          <th>支行</th>
          <th>缺少</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="one in cases.slice(0, shown)" :key="one.reference">
          <td>
            <RouterLink :to="`/suits/${one.reference}?view=course`">{{ one.borrower }}</RouterLink>
          </td>
          <td>{{ one.case_number }}</td>
          <td>{{ one.sub_branch }}</td>
          <td>{{ one.lacks.join('、') }}</td>
        </tr>
        <tr v-if="cases.length > shown">
          <td colspan="4">
            <button type="button" class="link" @click="shown += PAGE_ROWS">显示更多</button>
          </td>
        </tr>
      </tbody>
    </table>
  </section>
</template>
