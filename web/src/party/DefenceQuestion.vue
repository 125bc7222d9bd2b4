<script setup lang="ts">
import { computed } from 'vue'
import { NoBreak } from '../common/NoBreak'
import PhoneDayField from '../phone/PhoneDayField.vue'
import ChoiceGroup from './ChoiceGroup.vue'
import type { Schemas } from './client'
import { draft, useDraftFields } from './form-draft'
import FoundRepayments from './FoundRepayments.vue'
import LongTextField from './LongTextField.vue'
import {
  CHOICES,
  deniedDefenceFormRows,
  PAID_ROW,
  REPAYMENT_ROWS,
  draftKeyForQuestion,
  readReplyFromDraft,
} from './defence-replies'
import { submittedDocumentsOfKind, suit } from './suit'

const PAYMENTS_MOST = 20
const { question } = defineProps<{ question: Schemas['Question'] }>()
const current = readReplyFromDraft(question, draft.value)
const { typed } = useDraftFields(draftKeyForQuestion(question), () => current)
Object.assign(typed.value, current)

const MEANINGS: Partial<Record<typeof question.subject, string>> = {
  fact: '答“对”就是承认这件事，银行不用再证明。这不表示同意银行的要求。',
  notice: '这里只问通知有没有到。同不同意，后面另外问。',
  claim: '答“同意”就是接受银行的这项要求（承认诉讼请求），法院可以照这样判。',
}
const meaning = MEANINGS[question.subject]
const rows = question.rows.map(({ row, what }) => ({ key: row, says: what }))
const which =
  question.subject === 'claim' ? '不同意哪一项？不选就是都不同意。' : '哪一项不对？不选就是都不对。'
const denied = computed(() => deniedDefenceFormRows(question, typed.value))
const asksPayments = computed(() => denied.value.includes(PAID_ROW))
/**
 * The ids of the defence form's rows to which evidence for this question is attached. The question
 * whether the bank's notice arrived has no row, so it uses B3, the row about loan acceleration.
 */
const relatedRows = computed(() => (question.subject === 'notice' ? ['B3'] : denied.value))
const exhibits = computed(() =>
  submittedDocumentsOfKind('evidence').filter(({ content }) =>
    content.rows?.some((row) => relatedRows.value.includes(row)),
  ),
)
</script>

<template>
  <section class="card">
    <h2 class="title">
      <NoBreak>{{ question.asks }}</NoBreak>
    </h2>
    <div class="body">
      <p v-if="typed.claim" class="quote">
        <small>银行说</small><NoBreak>{{ typed.claim }}</NoBreak>
      </p>
      <FoundRepayments v-if="rows.some(({ key }) => REPAYMENT_ROWS.includes(key))" />
      <p v-if="question.subject === 'other'">
        银行没有说到的事也可以写，比如过了很多年才来要（诉讼时效）。
      </p>
      <ChoiceGroup
        v-model="typed.choice"
        :label="question.asks"
        :choices="CHOICES[question.subject]"
      />
      <p v-if="meaning && typed.choice !== 'no'" class="small">{{ meaning }}</p>
      <template v-if="typed.choice === 'no' && question.subject !== 'mediation'">
        <template v-if="rows.length > 1">
          <p class="small" aria-hidden="true">{{ which }}</p>
          <ChoiceGroup v-model="typed.rows" :label="which" :choices="rows" />
        </template>
        <template v-if="asksPayments">
          <div
            v-for="(paid, i) in typed.paid"
            :key="i"
            class="pair"
            role="group"
            :aria-label="`没有算上的第 ${i + 1} 笔`"
          >
            <PhoneDayField v-model="paid.on" label="哪天还的？" :latest="suit.today" />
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
        <LongTextField
          v-model="typed.text"
          :label="asksPayments ? '还到哪个账户？怎么还的？' : '说说理由'"
        />
        <p v-for="one in exhibits" :key="one.number" class="limits">
          已经交了：{{ one.content.name }}
        </p>
        <RouterLink
          class="button quiet"
          :to="{ path: '/mine', query: { rows: relatedRows.join(), next: $route.path } }"
          >加一张照片或截图</RouterLink
        >
      </template>
    </div>
  </section>
</template>

<style scoped>
/* Lets a long question wrap anywhere, because it may have no comma at which to break the line. */
.title {
  word-break: normal;
}
</style>
