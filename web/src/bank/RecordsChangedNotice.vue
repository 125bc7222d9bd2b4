<script setup lang="ts">
import { computed, ref } from 'vue'
import HolidayNote from '../common/HolidayNote.vue'
import { daysLeftText, monthDay } from '../common/format'
import type { ApiSchemas } from './menu-counts'

/**
 * This notice appears when the loan's records have changed since the suit was filed. It says what
 * the bank must do and by when. The user may instead give a reason for leaving the suit as filed.
 */
const props = defineProps<{
  task: ApiSchemas['CaseDetail']['tasks'][number]
  today: string
  isBusy: boolean
}>()
const emit = defineEmits<{ reason: [text: string] }>()

/**
 * Whether the claim was sold. The buyer then applies to replace the bank as plaintiff, and the bank
 * only records how it informed the court.
 */
const isSold = computed(() => props.task.since?.[0] === 'sold')
const text = ref('')
const isAsking = ref(false)
const submitReasonToContinue = () => {
  emit('reason', text.value.trim())
  isAsking.value = false
}
</script>

<template>
  <div class="changed">
    <p>
      <b>{{ task.words }}。</b
      ><template v-if="task.due_on"
        >截止日期 {{ monthDay(task.due_on) }}，{{ daysLeftText(today, task.due_on)
        }}<HolidayNote :on="task.due_on" short />。</template
      >
    </p>
    <p v-if="task.reason">
      按原内容继续的理由：{{ task.reason
      }}<span v-if="!task.can_confirm" class="note">&emsp;待复核人确认</span>
    </p>
    <el-button
      v-if="task.reason && task.can_confirm"
      size="small"
      :disabled="isBusy"
      @click="emit('reason', task.reason)"
      >确认按原内容继续</el-button
    >
    <form v-else-if="isAsking" @submit.prevent="submitReasonToContinue">
      <label v-if="isSold" for="goes-on"
        >变更当事人由受让人向法院申请，法院准许前本行仍是原告（《最高人民法院关于适用〈中华人民共和国民事诉讼法〉的解释》第249条）。请填写告知法院的日期、方式和申请情况，勿填写姓名和号码。</label
      >
      <label v-else for="goes-on"
        >请说明无需告知法院的原因，或已采用的告知方式。请勿填写姓名和号码。</label
      >
      <el-input id="goes-on" v-model="text" type="textarea" :rows="2" maxlength="130" />
      <el-button native-type="submit" size="small" :disabled="isBusy || !text.trim()"
        >提交复核人确认</el-button
      >
    </form>
    <el-button
      v-else-if="isSold && !task.reason"
      type="primary"
      size="small"
      @click="isAsking = true"
      >变更当事人</el-button
    >
    <el-button v-else size="small" @click="isAsking = true">{{
      task.reason ? '修改理由' : '按原内容继续，说明理由'
    }}</el-button>
  </div>
</template>

<style scoped>
.changed,
form {
  display: grid;
  gap: 8px;
  justify-items: start;
}
.changed {
  padding-top: 8px;
  border-top: 1px solid var(--line);
  overflow-wrap: anywhere;
}
form {
  width: 100%;
}
</style>
