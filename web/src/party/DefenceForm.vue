<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRoute } from 'vue-router'
import LoadingOrError from '../phone/LoadingOrError.vue'
import DefenceQuestion from './DefenceQuestion.vue'
import { useDefenceQuestions } from './defence-questions'
import { describePaymentMistake, readReplyFromDraft } from './defence-replies'
import { draft } from './form-draft'
import ReviewAndSignDefence from './ReviewAndSignDefence.vue'
import { served, suit } from './suit'

/**
 * This page is the defendant's written defence. It shows one question on each screen, and finally
 * all replies for review.
 */
const questionNumber = Number(useRoute().params.number)
const { data, error, reload } = useDefenceQuestions()
const question = computed(() => data.value?.questions[questionNumber - 1])
const count = computed(() => data.value?.questions.length ?? 0)
const readers = computed(() => (served.value.defendants.length > 1 ? '银行和其他被告' : '银行'))
const mistake = computed(() => {
  const asked = question.value
  return (
    asked && describePaymentMistake(asked, readReplyFromDraft(asked, draft.value), suit.value.today)
  )
})
const hasTriedNext = ref(false)
</script>

<template>
  <LoadingOrError v-if="!data" :error="error" @again="reload" />
  <ReviewAndSignDefence v-else-if="!question" :questions="data.questions" />
  <template v-else>
    <div class="steps" role="img" :aria-label="`第 ${questionNumber} 个问题，共 ${count} 个`">
      <i v-for="i in count" :key="i" :class="{ done: i <= questionNumber }" />
    </div>
    <DefenceQuestion :question="question" />
    <p v-if="hasTriedNext && mistake" class="refusal" role="alert">{{ mistake }}</p>
    <div class="pair">
      <RouterLink
        class="button quiet"
        :to="questionNumber > 1 ? `/answer/${questionNumber - 1}` : '/jurisdiction'"
        >上一个</RouterLink
      >
      <button v-if="mistake" type="button" class="button" @click="hasTriedNext = true">
        下一个
      </button>
      <RouterLink
        v-else-if="questionNumber < count"
        class="button"
        :to="`/answer/${questionNumber + 1}`"
        >下一个</RouterLink
      >
      <RouterLink v-else class="button" to="/answer">看一遍</RouterLink>
    </div>
    <p class="safe">写了一半的存在法院，银行看不到。送出以后，法院会转给{{ readers }}。</p>
  </template>
</template>

<style scoped>
.refusal {
  margin: 12px 0;
}
</style>
