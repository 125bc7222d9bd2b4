<script setup lang="ts">
import { computed, ref } from 'vue'
import { sendAttemptCount } from '../../common/pending-actions'
import { postForm } from '../../common/client'
import { monthDay } from '../../common/format'
import {
  defendantFileAt,
  defendantsAt,
  queueDefendantAction,
  isDefendantActionPending,
  type Defendant,
  type Defendants,
} from './defendants'
import PickPdf from '../ui/PickPdf.vue'
import { useSending } from '../ui/sending'

/** The judge's decision on a defendant's request. With a PDF it is sent at once, without undo. */
const props = defineProps<{ one: Defendants; who: Defendant; paper: Defendant['papers'][number] }>()
const reason = ref('')
const file = ref<File>()
const { isSending, refusal, attempt } = useSending()
const isBusy = computed(
  () =>
    isSending.value ||
    isDefendantActionPending(props.one, props.who, { act: 'decide', paper: props.paper.number }),
)
const decide = (granted: boolean) => {
  const { one, who, paper } = props
  const order = { act: 'decide', paper: paper.number, granted, text: reason.value } as const
  if (!file.value)
    return queueDefendantAction(one, who, `${granted ? '准许' : '不准许'}“${paper.title}”`, order)
  const form = new FormData()
  form.append('event', JSON.stringify(order))
  form.append('paper/1', file.value)
  void attempt(async () => {
    await postForm(`/api/with-files${defendantsAt(one)}/${who.place}`, form)
    sendAttemptCount.value++
  })
}
</script>

<template>
  <div>
    <p>
      {{ who.label }} {{ monthDay(paper.came_on) }}
      <a :href="defendantFileAt(one, who, paper.number)" target="_blank" rel="noopener">{{
        paper.title
      }}</a>
      <template v-if="paper.ruling !== 'open'"
        >（{{ paper.ruling === 'granted' ? '现为准许' : '现为不准许' }}）</template
      >
    </p>
    <p class="soft">{{ paper.text }}</p>
    <div class="fields">
      <label class="wide"
        >理由（不准许的必填，被告可见）<input v-model.trim="reason" maxlength="500"
      /></label>
    </div>
    <PickPdf v-model="file" paper="文书" />
    <p class="note">文书选填。决定和文书随即告知该被告和原告。</p>
    <p v-if="refusal" class="refusal" role="alert">{{ refusal }}</p>
    <el-button :disabled="isBusy" @click="decide(true)">准许</el-button>
    <el-button :disabled="isBusy || !reason" @click="decide(false)">不准许</el-button>
  </div>
</template>

<style scoped src="../ui/fields.css"></style>
<style scoped>
:deep(.file) {
  flex-wrap: wrap;
}
.note {
  margin-bottom: 8px;
}
</style>
