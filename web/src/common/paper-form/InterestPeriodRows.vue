<script setup lang="ts">
import { ref, watch } from 'vue'
import DayField from '../DayField.vue'
import { formatInterestPeriods, parseInterestPeriods } from './interest-periods'

/** Edits the periods of interest as a table. The model is the text that the server reads. */
defineProps<{ ledgerRate?: string }>()
const text = defineModel<string>({ required: true })
const rows = ref(parseInterestPeriods(text.value))
watch(text, (now) => {
  if (now !== formatInterestPeriods(rows.value)) rows.value = parseInterestPeriods(now)
})
watch(rows, (now) => (text.value = formatInterestPeriods(now)), { deep: true })
const addRow = (rate = '') => rows.value.push({ on: '本金', from: '', base: '', rate })
</script>

<template>
  <div class="periods" role="group" aria-label="计息分段">
    <p v-if="rows.length" class="period soft" aria-hidden="true">
      <span>计息对象</span><span>起算日</span><span>基数（元）</span><span>利率</span>
    </p>
    <div v-for="(row, i) in rows" :key="i" class="period">
      <select v-model="row.on" :aria-label="`第 ${i + 1} 段的计息对象`">
        <option>本金</option>
        <option>利息</option>
      </select>
      <DayField
        :model-value="row.from"
        :label="`第 ${i + 1} 段的起算日`"
        placeholder="未写明"
        @update:model-value="row.from = String($event ?? '')"
      />
      <el-input v-model="row.base" :aria-label="`第 ${i + 1} 段的基数`" placeholder="未写明" />
      <el-input
        v-model="row.rate"
        type="textarea"
        autosize
        resize="none"
        :aria-label="`第 ${i + 1} 段的利率`"
        placeholder="按合同"
        @keydown.enter.prevent
      />
      <el-button link type="primary" :aria-label="`删除第 ${i + 1} 段`" @click="rows.splice(i, 1)"
        >删除</el-button
      >
    </div>
    <p>
      <el-button data-moves size="small" @click="addRow()">添加计息分段</el-button>
      <el-button v-if="ledgerRate && !rows.length" size="small" @click="addRow(ledgerRate)"
        >填入台账的{{ ledgerRate }}</el-button
      >
    </p>
    <p class="note">
      每段计至下一段的前一日，文书未写明的留空。利率照文书填写，如“月利率3‰上浮50%”。计收复利的，另加一段并选择“利息”。
    </p>
  </div>
</template>

<style scoped>
.periods {
  display: grid;
  gap: 6px;
}
.period {
  display: grid;
  grid-template-columns: 64px 132px minmax(0, 3fr) minmax(0, 5fr) 32px;
  align-items: start;
  gap: 6px;
}
.period > select,
.period > .el-button {
  height: 32px;
}
select {
  border: 1px solid var(--line-strong);
  border-radius: var(--radius);
  background: var(--paper);
  color: var(--ink);
  font: inherit;
}
</style>
