<script setup lang="ts">
import { computed, ref } from 'vue'
import { digitShortcuts, useKeyboardShortcuts } from '../../common/keyboard'
import { keepDialogInput } from '../../common/unsaved-input'
import type { FilingReviewData } from './filing-review'
import ActionFormPanel from '../ui/ActionFormPanel.vue'

/**
 * The form that asks the filer to supplement an incomplete filing. The clerk ticks all defects at
 * once in the court's list of standard reasons.
 */
const props = defineProps<{ filing: FilingReviewData }>()
const emit = defineEmits<{
  send: [body: { reasons: string[]; days: number; text: string }]
  close: []
}>()
const reasons = ref(props.filing.reasons.filter((r) => r.found).map((r) => r.code))
const explainPreselectedReason = (reasonCode: string) =>
  props.filing.asked?.items.some((item) => item.code === reasonCode && item.result === 'missing')
    ? '上次未提交'
    : '系统发现'
const days = ref(7)
const text = ref('')
keepDialogInput('supplement', { reasons, days, text })
const canSend = computed(() => reasons.value.length > 0)
const submitSupplementRequest = () =>
  canSend.value &&
  emit('send', { reasons: reasons.value, days: days.value, text: text.value.trim() })
const toggleSupplementReason = (index: number) => {
  const code = props.filing.reasons[index]?.code
  if (!code) return
  reasons.value = reasons.value.includes(code)
    ? reasons.value.filter((r) => r !== code)
    : [...reasons.value, code]
}
useKeyboardShortcuts({
  ...digitShortcuts(toggleSupplementReason),
  Enter: submitSupplementRequest,
  Escape: () => emit('close'),
})
</script>

<template>
  <ActionFormPanel
    name="要求补正"
    title="一次性告知全部补正事项"
    says="当事人将收到各项问题及补正方法。系统发现的问题已勾选，请核对。"
    @send="submitSupplementRequest"
  >
    <el-checkbox-group v-model="reasons" class="reasons" aria-label="补正事项">
      <el-checkbox v-for="(r, i) in filing.reasons" :key="r.code" :value="r.code" :title="r.detail"
        ><kbd v-if="i < 10">{{ (i + 1) % 10 }}</kbd
        >{{ r.label
        }}<span v-if="r.found" class="note"
          >（{{ explainPreselectedReason(r.code) }}）</span
        ></el-checkbox
      >
    </el-checkbox-group>
    <template #send>
      <el-input
        v-model="text"
        maxlength="500"
        aria-label="补充说明"
        placeholder="补充说明（选填）"
      />
      <label
        >期限<el-input-number
          v-model="days"
          :min="1"
          :max="90"
          :controls="false"
          aria-label="期限（日）"
        />日</label
      >
      <el-button type="primary" native-type="submit" :disabled="!canSend"
        >发出 {{ reasons.length }} 项<kbd>Enter</kbd></el-button
      >
      <el-button @click="$emit('close')">取消</el-button>
    </template>
    <template #note
      ><p class="note">
        期限自次日起算，届满日遇休息日顺延。7 日审查期自补正材料到齐的次日重新起算；首次提交日不变。
      </p></template
    >
  </ActionFormPanel>
</template>

<style scoped>
.reasons {
  display: grid;
  grid-template-columns: 1fr 1fr;
  margin: 8px 0 12px;
}
.el-checkbox {
  margin: 0;
  height: 34px;
}
.reasons .el-checkbox kbd {
  margin: 0 6px 0 0;
}
label {
  display: flex;
  align-items: center;
  gap: 6px;
  white-space: nowrap;
}
label .el-input-number {
  width: 52px;
}
@media (max-width: 700px) {
  .reasons {
    grid-template-columns: 1fr;
  }
}
</style>
