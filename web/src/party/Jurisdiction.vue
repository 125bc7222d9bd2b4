<script setup lang="ts">
import { useRouter } from 'vue-router'
import State from '../phone/State.vue'
import Action from './Action.vue'
import Choose from './Choose.vue'
import Deadline from './Deadline.vue'
import { useTyped } from './draft'
import LongText from './LongText.vue'
import { useQuestions } from './questions'
import { papersOf, served, submit } from './suit'

const CHOICES = [
  { key: 'here', says: '可以由它审理' },
  { key: 'other', says: '该由别的法院审理', note: '写下理由，法官先决定这件事（管辖权异议）' },
]
const router = useRouter()
const { data, error, reload } = useQuestions()
const { typed, clear } = useTyped('jurisdiction', () => ({ choice: '', text: '' }))
const send = async () => {
  const path = await submit({ act: 'challenge', text: typed.value.text })
  clear()
  await router.push({ path, query: { next: '/answer/1' } })
}
</script>

<template>
  <State v-if="!data" :error="error" @again="reload" />
  <template v-else>
    <section class="card">
      <h2 class="title">先看一眼：该不该由这家法院审理？</h2>
      <div class="body">
        <p class="quote"><small>银行说</small>{{ data.jurisdiction }}</p>
        <p v-if="papersOf('challenge').length" class="limits">
          您已经提出管辖权异议，法院会作出裁定。
        </p>
        <template v-else>
          <Choose v-model="typed.choice" label="该不该由这家法院审理" :choices="CHOICES" />
          <template v-if="typed.choice === 'other'">
            <Deadline label="最晚在这天提出" :on="served.answer_by" />
            <LongText v-model="typed.text" label="该由哪家法院审理？为什么？" />
            <Action :does="send">把异议送到法院</Action>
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
