<script setup lang="ts">
import { computed } from 'vue'
import { useRouter } from 'vue-router'
import { getDataOrThrow } from '../common/client'
import { longDate } from '../common/format'
import { NoBreak } from '../common/NoBreak'
import { useLoad } from '../common/use-load'
import StatusBadge from '../common/StatusBadge.vue'
import LoadingOrError from '../phone/LoadingOrError.vue'
import ActionButton from './ActionButton.vue'
import { party, type Schemas } from './client'
import DownloadButton from './DownloadButton.vue'
import { draft, saveDraft, unprintable, useDraftFields } from './form-draft'
import FoundRepayments from './FoundRepayments.vue'
import LongTextField from './LongTextField.vue'
import {
  CHOICES,
  REPAYMENT_ROWS,
  describePaymentMistake,
  paymentsClaimedInReply,
  buildRepliesPayload,
  readReplyFromDraft,
} from './defence-replies'
import {
  currentDefendantParams,
  submittedDocumentsOfKind,
  currentDefendantApiUrl,
  submitDocument,
  suit,
  who,
} from './suit'
import UnprintableCharacterWarning from './UnprintableCharacterWarning.vue'

const { questions } = defineProps<{ questions: Schemas['Question'][] }>()
const router = useRouter()
const { typed } = useDraftFields('closing', () => ({ grounds: '', remarks: '' }))
const { typed: jurisdiction } = useDraftFields('jurisdiction', () => ({ choice: '' }))
const hasClosingWords = !!(typed.value.grounds || typed.value.remarks)

const lines = questions.map((question) => {
  const reply = readReplyFromDraft(question, draft.value)
  const choice = question.subject === 'mediation' && reply.choice ? 'yes' : reply.choice
  const paid = paymentsClaimedInReply(question, reply).map(
    ({ on, amount }) =>
      `${on ? longDate(on) : '（没有填日期）'}还过 ${amount || '（没有填金额）'} 元，没有算。`,
  )
  const says = CHOICES[question.subject].find(({ key }) => key === reply.choice)?.says ?? '没有答'
  return { asks: question.asks, choice, says, reason: paid.join('') + reply.text }
})
const hasUnprintableCharacter = (text: string) =>
  unprintable.value.some((one) => text.includes(one))
const describeReplyCount = (choice: string, label: string) => {
  const count = lines.filter((line) => line.choice === choice).length
  return count ? [`${count} ${label}`] : []
}
const summary = [
  ...describeReplyCount('no', '处不对或不同意'),
  ...describeReplyCount('unsure', '处不清楚'),
  ...describeReplyCount('', '个没有答'),
]

const answer = computed(() => ({
  replies: buildRepliesPayload(questions, draft.value),
  ...typed.value,
}))
/**
 * The text that the defendant typed, which is checked for unprintable characters. It omits `claim`,
 * which is the bank's wording and cannot be edited.
 */
const defendantText = computed(() =>
  JSON.stringify(answer.value, (key, value: unknown) => (key === 'claim' ? undefined : value)),
)
const saveDefenceForPreview = () => {
  draft.value.answer = answer.value
  return saveDraft()
}
/**
 * Loads the claims that the defence concedes. The server determines them, because it fills in the
 * defence form.
 */
const {
  data: concessions,
  error,
  reload,
} = useLoad(async () => {
  await saveDefenceForPreview()
  return (await getDataOrThrow(party.GET('/party/api/draft/concessions', currentDefendantParams())))
    .concessions
})
const leftOpen = computed(() =>
  questions
    .filter(
      (one) => one.subject === 'claim' && readReplyFromDraft(one, draft.value).choice === 'yes',
    )
    .flatMap((one) => one.rows)
    .filter(({ row }) => !concessions.value?.some((conceded) => conceded.row === row))
    .map(({ what }) => what),
)

/** Submits the defence. The replies stay in the draft, so that the defendant can correct them. */
const submitDefence = async () => {
  if (lines.every((line) => !line.choice) && !typed.value.grounds && !typed.value.remarks)
    throw new Error('您还没有回答任何问题。请点上面的问题，答完再送出。')
  for (const one of questions) {
    const mistake = describePaymentMistake(
      one,
      readReplyFromDraft(one, draft.value),
      suit.value.today,
    )
    if (mistake) throw new Error(`请点上面的“${one.asks}”修改：${mistake}`)
  }
  const path = await submitDocument({ act: 'answer', answer: answer.value })
  await router.push({
    path,
    query: submittedDocumentsOfKind('address').length ? {} : { next: '/address' },
  })
}
</script>

<template>
  <section class="card">
    <h2 class="title">{{ summary.join('，') || '您没有提出不同意见' }}</h2>
    <RouterLink v-for="(line, i) in lines" :key="i" class="link" :to="`/answer/${i + 1}`">
      <span
        >{{ line.asks }}<i v-if="line.choice === 'no'" class="small lines">{{ line.reason }}</i
        ><i
          v-if="line.choice === 'no' && hasUnprintableCharacter(line.reason)"
          class="small unprintable"
          >这里有印不出的字，请点开修改。</i
        ></span
      >
      <StatusBadge v-if="line.choice === 'no'" tone="warn" plain>{{ line.says }}</StatusBadge>
      <span v-else class="end">{{ line.says }}</span>
    </RouterLink>
    <details class="body divided" :open="hasClosingWords">
      <summary>还有要说的（可以不写）</summary>
      <LongTextField v-model="typed.remarks" label="其他要告诉法官的事" />
      <LongTextField v-model="typed.grounds" label="依据的合同条款和法律" />
    </details>
  </section>
  <LoadingOrError v-if="!concessions" :error="error" @again="reload" />
  <section v-else class="card" aria-labelledby="concessions">
    <h2 id="concessions">
      {{
        concessions.length
          ? `签名以后，${who}就同意了银行的 ${concessions.length} 项要求`
          : `${who}没有同意银行的任何要求`
      }}
    </h2>
    <div v-if="concessions.length || leftOpen.length" class="body">
      <p v-for="one in concessions" :key="one.row" class="quote">
        <small>{{ one.what }}</small><NoBreak>{{ one.bank }}</NoBreak>
      </p>
      <FoundRepayments v-if="concessions.some(({ row }) => REPAYMENT_ROWS.includes(row))" />
      <p v-if="concessions.length && suit.agent?.powers === 'general'" class="small">
        您没有特别授权，这些同意不算{{ who }}承认。
      </p>
      <p v-else-if="concessions.length" class="small">
        法院可以照这样判。不是这个意思的，请点上面的问题修改。
      </p>
      <p v-if="leftOpen.length" class="small">
        {{ leftOpen.join('、') }}和您说不对或者没有同意的事有关，所以在答辩状上留空，不算您同意。
      </p>
    </div>
  </section>
  <p
    v-if="jurisdiction.choice === 'other' && !submittedDocumentsOfKind('challenge').length"
    class="partial"
  >
    您选了该由别的法院审理，但异议还没有送出。请<RouterLink to="/jurisdiction"
      >先送出异议</RouterLink
    >，否则等于同意由这家法院审理。
  </p>
  <p v-if="suit.state === 'answered'" class="partial">
    法院已经有您的一份答辩状。再交一份，请把仍然坚持的意见都写上，不要只写改动的。
  </p>
  <UnprintableCharacterWarning :text="defendantText" />
  <DownloadButton
    :url="currentDefendantApiUrl('draft/answer')"
    name="民事答辩状（草稿）"
    :first="saveDefenceForPreview"
    >先看看答辩状</DownloadButton
  >
  <ActionButton v-if="concessions" :does="submitDefence">签名，送到法院</ActionButton>
  <p class="safe">
    送出的是法院格式的《民事答辩状》，上面写着{{
      suit.agent?.name ?? suit.name
    }}的名字和送出的时间。“不清楚”和没有答的，在答辩状上留空。地址和电话不写在答辩状上，请另外<RouterLink
      to="/address"
      >向法院确认</RouterLink
    >。
  </p>
</template>

<style scoped>
.link .mark {
  max-width: 40%;
  white-space: normal;
}
.link .unprintable {
  color: var(--bad);
}
#concessions:last-child {
  padding-bottom: 14px;
}
</style>
