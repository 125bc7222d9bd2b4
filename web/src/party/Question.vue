<script setup lang="ts">
import { computed } from 'vue'
import { Kept } from '../common/Kept'
import Choose from './Choose.vue'
import type { Schemas } from './client'
import { draft, useTyped } from './draft'
import LongText from './LongText.vue'
import { CHOICES, deniedRows, PAID_ROW, replyKey, replyTo } from './replies'
import { papersOf, suit } from './suit'

const PAYMENTS_MOST = 20
const { question } = defineProps<{ question: Schemas['Question'] }>()
const current = replyTo(question, draft.value)
const { typed } = useTyped(replyKey(question), () => current)
Object.assign(typed.value, current)

const isOther = question.kind === 'other'
const rows = question.rows.map(({ row, what }) => ({ key: row, says: what }))
const which = isOther ? '银行的这些要求，您不同意的请勾上。' : '哪一项不对？不选就是都不对。'
const denied = computed(() => deniedRows(question, typed.value))
const asksPayments = computed(() => denied.value.includes(PAID_ROW))
const exhibits = computed(() =>
  papersOf('evidence').filter(({ content }) =>
    content.rows?.some((row) => denied.value.includes(row)),
  ),
)
</script>

<template>
  <section class="card">
    <h2 class="title">{{ question.asks }}</h2>
    <div class="body">
      <p v-if="typed.claim" class="quote">
        <small>银行说</small><Kept>{{ typed.claim }}</Kept>
      </p>
      <p v-if="isOther">银行没有说到的事也可以写，比如过了很多年才来要（诉讼时效）。</p>
      <Choose v-model="typed.choice" :label="question.asks" :choices="CHOICES[question.kind]" />
      <p v-if="question.kind === 'rows' && typed.choice !== 'no'" class="small">
        答“对”就是承认，银行不用再证明这一点。
      </p>
      <template v-if="typed.choice === 'no' && question.kind !== 'mediation'">
        <template v-if="rows.length > (isOther ? 0 : 1)">
          <p class="small" aria-hidden="true">{{ which }}</p>
          <Choose v-model="typed.rows" :label="which" :choices="rows" />
        </template>
        <template v-if="asksPayments">
          <div
            v-for="(paid, i) in typed.paid"
            :key="i"
            class="pair"
            role="group"
            :aria-label="`没有算上的第 ${i + 1} 笔`"
          >
            <label class="field"
              ><span>哪天还的？</span><input v-model="paid.on" type="date" :max="suit.today"
            /></label>
            <label class="field"
              ><span>多少元？</span><input v-model.trim="paid.amount" inputmode="decimal"
            /></label>
          </div>
          <div class="pair">
            <button
              v-if="typed.paid.length < PAYMENTS_MOST"
              type="button"
              class="button quiet"
              @click="typed.paid.push({ on: '', amount: '' })"
            >
              再加一笔
            </button>
            <button
              v-if="typed.paid.length > 1"
              type="button"
              class="button quiet"
              @click="typed.paid.pop()"
            >
              删掉最后一笔
            </button>
          </div>
        </template>
        <LongText
          v-model="typed.text"
          :label="asksPayments ? '还到哪个账户？怎么还的？' : '说说理由'"
        />
        <p v-for="one in exhibits" :key="one.number" class="limits">
          已经交了：{{ one.content.name }}
        </p>
        <RouterLink
          class="button quiet"
          :to="{ path: '/mine', query: { rows: denied.join(), next: $route.path } }"
          >加一张照片或截图</RouterLink
        >
      </template>
    </div>
  </section>
</template>
