<script setup lang="ts">
import { computed, nextTick, ref, shallowRef, watch } from 'vue'
import { getDataOrThrow } from '../../common/client'
import { bank } from '../api-client'
import Screenshot from './Screenshot.vue'
import { formatHourMinute, type ApiSchemas } from './labels'

/**
 * A question that a robot asks a person. This dialog shows one question at a time with its
 * screenshot, and Enter sends the typed answer.
 */
type RobotQuestion = ApiSchemas['RobotQuestion']
const props = defineProps<{ questions: RobotQuestion[] }>()
const emit = defineEmits<{ answered: [] }>()
const isOpen = defineModel<boolean>({ required: true })

const sheet = ref<HTMLDialogElement>()
const field = ref<HTMLInputElement>()
const text = ref('')
const refused = ref('')
const isSending = ref(false)
/** The IDs of finished questions. The polled list may still contain them for a few seconds. */
const finishedIds = ref(new Set<number>())
const left = computed(() => props.questions.filter((q) => !finishedIds.value.has(q.id)))
/** The question on screen. It stays until the answer is sent, even if a colleague answers first. */
const current = shallowRef<RobotQuestion>()
const isAsked = computed(() => left.value.some((q) => q.id === current.value?.id))
const others = computed(() => left.value.length - Number(isAsked.value))
const wasAnswerAccepted = ref(false)

const focusAnswerField = () => nextTick(() => field.value?.focus())
const showNextQuestion = () => {
  current.value = left.value[0]
  text.value = ''
  void focusAnswerField()
}
watch(isOpen, (open) => {
  if (!open) return sheet.value?.close()
  refused.value = ''
  sheet.value?.showModal()
  showNextQuestion()
})
watch(left, () => isOpen.value && !current.value && showNextQuestion())

const sendAnswerToRobot = async () => {
  const question = current.value
  if (!question || !text.value.trim() || isSending.value) return
  isSending.value = true
  refused.value = ''
  let isOver = true
  try {
    const body = { question: question.id, answer: text.value.trim() }
    await getDataOrThrow(bank.POST('/api/robots/reply', { body }))
    wasAnswerAccepted.value = true
    emit('answered')
  } catch (why) {
    // Status 404 means that a colleague answered first, or that the robot has stopped waiting.
    isOver = (why as { status?: number }).status === 404
    refused.value = `${isOver ? '上一问题：' : ''}${(why as Error).message}`
    wasAnswerAccepted.value = false
  }
  isSending.value = false
  if (isOver) finishedIds.value.add(question.id)
  if (isOver && current.value === question) showNextQuestion()
  else void focusAnswerField()
}
</script>

<template>
  <dialog ref="sheet" aria-labelledby="asked" @close="isOpen = false">
    <form v-if="current" @submit.prevent="sendAnswerToRobot">
      <h2 id="asked">{{ current.text }}</h2>
      <p class="soft">
        {{ current.task.system }}，合同 <span class="num">{{ current.task.contract_no }}</span>
      </p>
      <Screenshot
        v-if="current.has_picture"
        :key="current.id"
        class="asked"
        :src="`/api/robots/questions/${current.id}`"
        :alt="current.text"
      />
      <div class="line">
        <input
          ref="field"
          v-model="text"
          name="answer"
          autocomplete="off"
          autocapitalize="off"
          spellcheck="false"
          maxlength="60"
          aria-label="应答内容"
        />
        <el-button type="primary" native-type="submit" :disabled="!text.trim() || isSending"
          >应答</el-button
        >
      </div>
      <p class="note">
        {{
          isAsked
            ? `${formatHourMinute(current.until)} 前无人应答的，机器人将先处理其他任务，稍后再次询问。`
            : '已有人应答，或机器人已停止等待。'
        }}<template v-if="others">另有 {{ others }} 个待应答。</template>
      </p>
    </form>
    <div v-else>
      <h2 id="asked">{{ wasAnswerAccepted ? '已全部应答' : '该问题已无需应答' }}</h2>
      <p v-if="wasAnswerAccepted" class="soft">机器人将继续处理。如网站验证未通过，将再次询问。</p>
    </div>
    <p v-if="refused" class="refused" role="alert">{{ refused }}</p>
    <form method="dialog" class="end"><button>关闭</button></form>
  </dialog>
</template>

<style scoped>
dialog {
  width: min(420px, calc(100vw - 24px));
  padding: 20px 24px 16px;
  border: 1px solid var(--line-strong);
  border-radius: var(--radius-panel);
  color: var(--ink);
}
dialog::backdrop {
  background: rgb(23 33 43 / 0.35);
}
.asked {
  aspect-ratio: auto;
  height: 120px;
  margin: 12px 0;
}
.asked :deep(button img) {
  object-position: center;
}
.line {
  display: flex;
  gap: 8px;
  margin: 12px 0 8px;
}
input {
  flex: 1;
  min-width: 0;
  height: 44px;
  padding: 0 12px;
  border: 1px solid var(--line-strong);
  border-radius: var(--radius);
  font: 600 22px/1 var(--mono);
  letter-spacing: 4px;
}
.line .el-button {
  height: 44px;
}
.refused {
  color: var(--bad);
}
.end {
  margin-top: 12px;
  text-align: right;
}
.end button {
  border: 0;
  background: none;
  color: var(--ink-2);
  text-decoration: underline;
  text-underline-offset: 3px;
  cursor: pointer;
}
</style>
