<script setup lang="ts">
import { ref } from 'vue'
import DayField from '../../common/DayField.vue'
import { keepInput } from '../../common/unsaved-input'
import { sendAction } from '../ui/send-action'
import { submitOnEnter } from './submit-on-enter'
import { useCase } from './use-case'

const emit = defineEmits<{ added: [] }>()
const theCase = useCase()
const [text, refusal, isBusy] = [ref(''), ref(''), ref(false)]
const day = ref<string>()
const { forget } = keepInput('memo', { text, day })

const add = async () => {
  if (isBusy.value || !text.value.trim()) return
  const { reference, id } = theCase.page
  isBusy.value = true
  refusal.value = ''
  try {
    const action = { key: 'add', name: '添加备注' }
    await sendAction(`/api/suits/${reference || id}/memos`, action, {
      text: text.value,
      due_on: day.value ?? '',
    })
    text.value = ''
    day.value = undefined
    forget()
    await theCase.reloadTimeline()
    emit('added')
  } catch (refused) {
    refusal.value = (refused as Error).message
  }
  isBusy.value = false
}
</script>

<template>
  <form aria-label="添加备注" @submit.prevent="add">
    <el-input
      v-model="text"
      type="textarea"
      resize="none"
      :autosize="{ minRows: 1, maxRows: 8 }"
      aria-label="备注"
      placeholder="写一条备注（仅本行可见）"
      @keydown.enter.exact="submitOnEnter"
    />
    <template v-if="text.trim()">
      <DayField v-model="day" class="day" label="提醒日" placeholder="提醒日（选填）" />
      <el-button native-type="submit" :loading="isBusy">添加备注</el-button>
    </template>
    <p v-if="refusal" class="urgent" role="alert">{{ refusal }}</p>
  </form>
</template>

<style scoped>
form {
  display: flex;
  flex: 1 1 240px;
  flex-wrap: wrap;
  gap: 4px 8px;
}
.el-textarea {
  flex: 1 1 160px;
}
.day {
  width: 150px;
}
p {
  flex: 1 0 100%;
}
</style>
