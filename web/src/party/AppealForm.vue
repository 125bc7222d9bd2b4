<script setup lang="ts">
import { computed } from 'vue'
import { useRouter } from 'vue-router'
import { longDate } from '../common/format'
import ActionButton from './ActionButton.vue'
import AppealPrompt from './AppealPrompt.vue'
import AppealFee from './AppealFee.vue'
import Deadline from './Deadline.vue'
import { useDraftFields } from './form-draft'
import LongTextField from './LongTextField.vue'
import { reloadSuitAndDocuments, served, submitDocument, suit, who } from './suit'

const DECISIONS = {
  judgment: { name: '判决', example: '撤销一审判决第一项，改判我不承担保证责任' },
  dismissal: { name: '驳回起诉的裁定', example: '撤销一审裁定，指令一审法院审理' },
  jurisdiction: { name: '管辖的裁定', example: '撤销一审裁定，把案件移送某某人民法院审理' },
}
const REASONS_MOST = 10_000
const router = useRouter()
void reloadSuitAndDocuments()
const appeal = computed(() => served.value.appeal)
const { typed, clear } = useDraftFields('appeal', () => ({ relief: '', text: '' }))
const submitAppeal = async () => {
  const path = await submitDocument({ act: 'appeal', ...typed.value })
  clear()
  await router.push(path)
}
</script>

<template>
  <p v-if="!appeal" class="partial">现在没有可以上诉的判决或裁定。有疑问请联系法院。</p>
  <section v-else-if="appeal.state !== 'open'" class="card">
    <h2 class="title">法院已经收到上诉状</h2>
    <div class="body"><AppealPrompt :appeal="appeal" /></div>
  </section>
  <section v-else class="card">
    <h2 class="title">
      不服{{ DECISIONS[appeal.against].name }}，请{{ appeal.court || '上级法院' }}审理（上诉）
    </h2>
    <div class="body">
      <Deadline v-if="appeal.last_day >= suit.today" label="最晚在这天送出" :on="appeal.last_day" />
      <p v-else class="partial">
        期限
        {{
          longDate(appeal.last_day)
        }}已经过了。请在理由里写明为什么耽误、到哪天为止。法官准许以后才算上诉。
      </p>
      <p v-if="suit.agent?.powers === 'general'" class="partial">
        您没有特别授权，不能替{{ who }}上诉。请{{ who }}自己办。
      </p>
      <template v-else>
        <LongTextField v-model="typed.relief" label="要上级法院怎么改？（上诉请求）" />
        <p class="small">例如：{{ DECISIONS[appeal.against].example }}。</p>
        <LongTextField
          v-model="typed.text"
          label="哪里不对？为什么？（上诉理由）"
          :most="REASONS_MOST"
        />
        <AppealFee :against="appeal.against" />
        <ActionButton :does="submitAppeal">签名，把上诉状送到法院</ActionButton>
        <p class="small">
          送出以后不能在这里修改或撤回。上诉状会转给银行，请不要写自己的住址和电话。
        </p>
      </template>
    </div>
  </section>
</template>
