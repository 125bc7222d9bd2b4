<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { longDate, formatYuan } from '../common/format'
import ActionButton from './ActionButton.vue'
import ChoiceGroup from './ChoiceGroup.vue'
import DownloadButton from './DownloadButton.vue'
import LongTextField from './LongTextField.vue'
import SubmittedDocumentList from './SubmittedDocumentList.vue'
import {
  submittedDocumentsOfKind,
  reloadSuitAndDocuments,
  currentDefendantApiUrl,
  served,
  submitDocument,
  suit,
  who,
} from './suit'
import { isEvidenceVerified } from './display-text'

/** Shows the plan that the bank asks the court to confirm, and takes the defendant's reply. */
const router = useRouter()
void reloadSuitAndDocuments()
const of = computed(() => suit.value.settlement)
const myLiability = computed(() => of.value?.liable.find((one) => one.place === suit.value.place))
const others = computed(() => of.value?.liable.filter((one) => one !== myLiability.value) ?? [])
const meaning = computed(() => {
  const he = who.value
  return {
    debtor: `${he}要按下面的日期和金额还款。`,
    joint: `借款人没有按时还的，银行可以直接要${he}还（连带责任）。`,
    general: `借款人的财产经法院执行仍不够还的，由${he}还（一般保证）。`,
    thing: `没有按时还的，${he}用来担保的财产可能被拍卖。${he}不用另外出钱。`,
    none: `${he}不用还。`,
    unnamed: `银行没有写明${he}的责任。请先问法院，再答复。`,
  }[myLiability.value?.part ?? 'unnamed']
})

const choice = ref('')
const text = ref('')
/**
 * Clears the defendant's choice when the bank's plan changes, so that it is not sent for a
 * different plan.
 */
watch(
  () => of.value?.reference,
  () => (choice.value = ''),
)
const CHOICES = [
  { key: 'yes', says: '同意这个方案', note: '不能附加条件' },
  { key: 'no', says: '不同意', note: '想改方案、不愿意担保的，也选这一项' },
]
const submitSettlementReply = async () => {
  if (!choice.value) throw new Error('请选同意或者不同意。')
  const agrees = choice.value === 'yes'
  const reply = { request: of.value?.reference, agrees, text: agrees ? undefined : text.value }
  const path = await submitDocument({ act: 'settlement_reply', ...reply }).catch(
    async (refusal: Error) => {
      await reloadSuitAndDocuments()
      throw refusal
    },
  )
  await router.push(path)
}
</script>

<template>
  <p v-if="!of" class="partial">现在没有等您答复的调解方案。</p>
  <template v-else>
    <p v-if="of.stage === 'declined'" class="partial">
      法院决定不按这个方案调解，案件继续审理。请照常答复法院、到庭。
    </p>
    <p v-else-if="of.stage === 'issued'" class="partial">
      法院已经出了调解书，还没有生效。下面是银行申请的方案，怎么还以调解书为准。
    </p>
    <section class="card">
      <h2 v-if="of.plan" class="title">
        分 {{ of.plan.instalments.length }} 期，一共还
        <span class="num">{{ formatYuan(of.plan.total) }} 元</span>
      </h2>
      <h2 v-else class="title">银行请法院按还款方案出调解书</h2>
      <div v-if="of.plan" class="body">
        <p>
          <b>{{ meaning }}</b><template v-if="myLiability?.max"
            >最多 {{ formatYuan(myLiability.max) }} 元。</template
          >
        </p>
        <p v-for="one in others" :key="one.place">{{ one.label }}{{ one.says }}。</p>
        <p v-if="of.plan.default_makes_due">
          有一期没有按时还足，剩下的要一次还清，银行可以申请强制执行。
        </p>
        <p v-else>有一期没有按时还足，银行可以就到期的钱申请强制执行。</p>
        <p v-if="of.plan.other" class="quote"><small>其他条款</small>{{ of.plan.other }}</p>
        <p class="small">
          {{
            longDate(of.plan.counted_until)
          }}以后还的钱，算在下面各期里。诉讼费不在其中，由法院另定。
        </p>
      </div>
      <p v-else class="body">方案写在调解申请书里。请打开看过，再答复。</p>
      <ul v-if="of.plan" class="parts" aria-label="每一期">
        <li v-for="row in of.plan.instalments" :key="row.on">
          <span>{{ longDate(row.on) }}</span><b class="num">{{ formatYuan(row.amount) }} 元</b>
        </li>
      </ul>
      <div class="body">
        <DownloadButton
          v-if="of.sm3"
          :url="currentDefendantApiUrl(`suit/papers/${of.sm3}`)"
          name="调解申请书"
          >打开调解申请书</DownloadButton
        >
        <template v-if="of.agreement">
          <DownloadButton
            :url="currentDefendantApiUrl(`suit/papers/${of.agreement.sm3}`)"
            name="和解协议"
            >打开和解协议</DownloadButton
          >
          <p class="small">
            {{
              isEvidenceVerified(of.agreement)
                ? '法院核验过：和解协议存证以后没有改动。这不说明内容都对。'
                : `法院核验和解协议的结果：${of.agreement.result_label}。`
            }}
          </p>
        </template>
      </div>
    </section>

    <section v-if="of.stage === 'open'" class="card">
      <h2>同意或不同意，会怎样</h2>
      <div class="body">
        <p><b>同意</b>&emsp;法官审查后可以出调解书。生效以后和判决一样算数，不能上诉。</p>
        <p><b>不同意</b>&emsp;案子照常审理，由法院判决。不同意不等于不用还，也不免除担保。</p>
        <p v-if="suit.state === 'served'" class="small">
          答复法院的日子不变：最晚 {{ longDate(served.answer_by) }}。
        </p>
      </div>
    </section>
    <section v-if="of.stage !== 'declined'" class="card no-print">
      <h2>{{ of.reply ? '要改变意见吗？' : `${who}同意吗？` }}</h2>
      <div class="body">
        <p v-if="of.reply">
          {{ who }}在{{ longDate(of.reply.on) }}表示{{ of.reply.agrees ? '同意' : '不同意' }}。
        </p>
        <p v-if="suit.agent?.powers === 'general'" class="partial">
          您没有特别授权，不能替{{ who }}答复。请{{ who }}自己办。
        </p>
        <template v-else>
          <ChoiceGroup v-model="choice" label="对调解方案的意见" :choices="CHOICES" />
          <LongTextField v-if="choice === 'no'" v-model="text" label="为什么不同意（可以不写）" />
          <ActionButton :does="submitSettlementReply" :subject="choice"
            >签名，送到法院</ActionButton
          >
        </template>
        <p class="small">银行马上能看到您的答复。最后一方签收调解书以前，都可以改变意见。</p>
      </div>
    </section>
  </template>
  <SubmittedDocumentList
    title="已经答复的"
    :papers="submittedDocumentsOfKind('settlement_reply')"
  />
</template>
