<script setup lang="ts">
import { useRouter } from 'vue-router'
import LoadingOrError from '../phone/LoadingOrError.vue'
import ActionButton from './ActionButton.vue'
import ChoiceGroup from './ChoiceGroup.vue'
import Deadline from './Deadline.vue'
import { useDraftFields } from './form-draft'
import LongTextField from './LongTextField.vue'
import { useDefenceQuestions } from './defence-questions'
import { served, submitDocument } from './suit'

const CHOICES = [
  { key: 'here', says: '可以由它审理' },
  { key: 'other', says: '该由别的法院审理', note: '写下理由，法官先决定这件事（管辖权异议）' },
]
const CHALLENGES = {
  pending: '您已经提出管辖权异议。裁定书送达给您以后，结果显示在首页。',
  ruled: '法院已经对管辖权异议作出裁定，结果和裁定书在首页。',
  withdrawn: '您的管辖权异议已经撤回。',
  closed: '您提出过管辖权异议，这里已经不再等它的结果。有疑问请联系法院。',
}
const router = useRouter()
const { data, error, reload } = useDefenceQuestions()
const { typed, clear } = useDraftFields('jurisdiction', () => ({ choice: '', text: '' }))
const submitJurisdictionObjection = async () => {
  const path = await submitDocument({ act: 'challenge', text: typed.value.text })
  clear()
  await router.push({ path, query: { next: '/answer/1' } })
}
</script>

<template>
  <LoadingOrError v-if="!data" :error="error" @again="reload" />
  <template v-else>
    <section class="card">
      <h2 class="title">先看一眼：该不该由这家法院审理？</h2>
      <div class="body">
        <p class="quote"><small>银行说</small>{{ data.jurisdiction }}</p>
        <p v-if="served.challenge" class="limits">{{ CHALLENGES[served.challenge] }}</p>
        <template v-else>
          <ChoiceGroup v-model="typed.choice" label="该不该由这家法院审理" :choices="CHOICES" />
          <template v-if="typed.choice === 'other'">
            <Deadline label="最晚在这天提出" :on="served.answer_by" />
            <LongTextField v-model="typed.text" label="该由哪家法院审理？为什么？" />
            <ActionButton :does="submitJurisdictionObjection">把异议送到法院</ActionButton>
          </template>
          <p class="small">不提异议就送出答复，等于同意由这家法院审理。</p>
        </template>
      </div>
    </section>
    <div class="pair">
      <RouterLink class="button quiet" to="/">以后再答</RouterLink>
      <RouterLink class="button" :class="{ quiet: typed.choice === 'other' }" to="/answer/1"
        >下一个</RouterLink
      >
    </div>
  </template>
</template>
