<script setup lang="ts">
import { computed, nextTick, ref, watch } from 'vue'
import { useRobotCollection } from './collection-request'
import { nowInBeijing, formatHourMinute, parseContractNumbers } from './labels'

/**
 * In this dialog the user pastes contract numbers whose data the robots should collect. The dialog
 * lists each number that the server refuses.
 */
const emit = defineEmits<{ asked: [] }>()
const isOpen = defineModel<boolean>({ required: true })
const sheet = ref<HTMLDialogElement>()
const field = ref<HTMLTextAreaElement>()
const text = ref('')
/**
 * The start times that the user can choose. In the evening, the legacy systems that the robots
 * operate are faster and have no other users.
 */
const HOURS = ['18:00', '20:00', '22:00']
const from = ref('')
const opened = ref('')
const startTimeLabel = (hour: string) => `${hour < opened.value ? '明天 ' : ''}${hour} 起`
const { isSending, statusMessage, refused, collect, clearOutcome } = useRobotCollection()
const contracts = computed(() => parseContractNumbers(text.value))

watch(isOpen, async (open) => {
  if (!open) return sheet.value?.close()
  clearOutcome()
  opened.value = formatHourMinute(nowInBeijing())
  sheet.value?.showModal()
  await nextTick()
  field.value?.focus()
})
const submitContractsToRobots = async () => {
  if (!contracts.value.length || isSending.value) return
  const wasAccepted = await collect(contracts.value, from.value || undefined)
  // Keep the refused numbers in the field, so that the user can fix them.
  if (wasAccepted || refused.value.length)
    text.value = refused.value.map((row) => row.contract_no).join('\n')
  if (wasAccepted) emit('asked')
}
</script>

<template>
  <dialog ref="sheet" aria-labelledby="ask-robots" @close="isOpen = false">
    <h2 id="ask-robots">机器人采集立案信息</h2>
    <p class="soft">
      机器人将从信贷台账、影像平台和客户系统采集起诉所需信息。请粘贴合同编号，支持从 Excel
      复制整列。
    </p>
    <form @submit.prevent="submitContractsToRobots">
      <textarea
        ref="field"
        v-model="text"
        name="contracts"
        rows="8"
        spellcheck="false"
        aria-label="合同编号，每行一个"
        placeholder="合同编号，每行一个"
        @keydown.ctrl.enter="submitContractsToRobots"
      />
      <label class="from"
        >执行时间
        <select v-model="from">
          <option value="">立即执行</option>
          <option v-for="hour in HOURS" :key="hour" :value="hour">
            {{ startTimeLabel(hour) }}
          </option>
        </select></label
      >
      <div v-if="statusMessage" role="status">
        <p :class="{ refused: refused.length }">{{ statusMessage }}。</p>
        <ul v-if="refused.length" tabindex="0" aria-label="未能提交的合同，已保留在上方供修改">
          <li v-for="row in refused" :key="row.contract_no">
            <span class="num">{{ row.contract_no }}</span> {{ row.why }}
          </li>
        </ul>
      </div>
      <div class="end">
        <el-button @click="isOpen = false">关闭</el-button>
        <el-button
          type="primary"
          native-type="submit"
          :disabled="!contracts.length || isSending"
          :loading="isSending"
          >{{ contracts.length ? `采集 ${contracts.length} 份合同` : '采集' }}</el-button
        >
      </div>
    </form>
  </dialog>
</template>

<style scoped>
dialog {
  width: min(560px, calc(100vw - 24px));
  padding: 20px 24px;
  border: 1px solid var(--line-strong);
  border-radius: var(--radius-panel);
  color: var(--ink);
}
dialog::backdrop {
  background: rgb(23 33 43 / 0.35);
}
textarea {
  display: block;
  width: 100%;
  margin: 12px 0;
  padding: 8px 12px;
  border: 1px solid var(--line-strong);
  border-radius: var(--radius);
  font: 13px/1.7 var(--mono);
  resize: vertical;
}
.refused {
  color: var(--bad);
}
ul {
  max-height: 180px;
  margin-top: 4px;
  overflow: auto;
  font-size: var(--t-table);
}
li {
  padding: 3px 0;
}
li .num {
  margin-right: 8px;
  font-weight: 500;
}
.from {
  display: block;
  margin-bottom: 12px;
  color: var(--ink-2);
  font-size: var(--t-table);
}
select {
  height: 32px;
  margin-left: 6px;
  border: 1px solid var(--line-strong);
  border-radius: var(--radius);
  background: var(--paper);
  font: inherit;
}
.end {
  margin-top: 16px;
  text-align: right;
}
</style>
