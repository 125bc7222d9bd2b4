<script setup lang="ts">
import { ref } from 'vue'
import { useKeyboardShortcuts } from '../../common/keyboard'
import { monthDay } from '../../common/format'
import type { FilingReviewData } from './filing-review'
import ActionFormPanel from '../ui/ActionFormPanel.vue'

/**
 * Asks the clerk whether this filing already has a case number. After a restore from backup, the
 * case management system may hold cases whose filing the platform has lost. Without this question,
 * a resubmitted filing would get a second case number.
 */
defineProps<{ cases: FilingReviewData['cases'] }>()
const emit = defineEmits<{ send: [number: string]; close: [] }>()
const number = ref('')
const submitChosenCaseNumber = () => number.value && emit('send', number.value)
useKeyboardShortcuts({ Enter: submitChosenCaseNumber, Escape: () => emit('close') })
</script>

<template>
  <ActionFormPanel
    name="核对案号"
    title="核对本申请是否已有案号"
    says="平台由旧备份恢复后，办案系统中的以下本院案件无对应申请。请在办案系统中核对当事人和标的。"
    @send="submitChosenCaseNumber"
  >
    <el-radio-group v-model="number" class="cases" aria-label="已有案号">
      <el-radio v-for="c in cases" :key="c.number" :value="c.number"
        >即 {{ c.number }}<span v-if="c.day" class="note">{{ monthDay(c.day) }}立案</span></el-radio
      >
      <el-radio value="new">均不是，另取案号</el-radio>
    </el-radio-group>
    <template #send>
      <el-button type="primary" native-type="submit" :disabled="!number">登记立案</el-button>
      <el-button @click="$emit('close')">取消</el-button>
    </template>
  </ActionFormPanel>
</template>

<style scoped>
.cases {
  display: grid;
  margin: 6px 0 10px;
}
.note {
  margin-left: 10px;
}
</style>
