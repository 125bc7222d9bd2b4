<script setup lang="ts">
import DayField from '../../common/DayField.vue'
import { session } from '../../common/session'
import type { Repayment } from '../defendants/defendant-actions'

/** An editable list of repayments that the amount claimed in the complaint does not deduct. */
const rows = defineModel<Repayment[]>({ required: true })
const addEmptyRepayment = () => (rows.value = [...rows.value, { on: '', amount: '' }])
const removeRepayment = (row: Repayment) =>
  (rows.value = rows.value.filter((other) => other !== row))
</script>

<template>
  <div>
    <div v-for="(row, i) in rows" :key="i" class="fields">
      <label>还款日期<DayField v-model="row.on" :latest="session?.today" /></label>
      <label>还款金额（元）<input v-model="row.amount" inputmode="decimal" /></label>
      <el-button @click="removeRepayment(row)">删除</el-button>
    </div>
    <slot />
    <el-button @click="addEmptyRepayment">添加还款</el-button>
  </div>
</template>

<style scoped src="../ui/form-fields.css"></style>
<style scoped>
div.fields {
  grid-template-columns: repeat(2, minmax(0, 200px)) max-content;
  align-items: end;
  margin: 0 0 8px;
}
</style>
