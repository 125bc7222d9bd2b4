<script setup lang="ts">
import { useRouter } from 'vue-router'
import ActionButton from './ActionButton.vue'
import ChoiceGroup from './ChoiceGroup.vue'
import type { DocumentSubmissionBody } from './client'
import { useDraftFields } from './form-draft'
import LongTextField from './LongTextField.vue'
import SubmittedDocumentList from './SubmittedDocumentList.vue'
import LinkRow from './LinkRow.vue'
import { submittedDocumentsOfKind, served, submitDocument } from './suit'

const REQUESTS = [
  {
    key: 'appraisal',
    says: '请专家鉴定',
    note: '比如签名不是本人写的。鉴定费一般由申请的一方先交',
  },
  { key: 'postponement', says: '延期', note: '来不及交证据，或者开庭那天来不了' },
  { key: 'witness', says: '请证人出庭', note: '写下证人的姓名、电话，能证明什么' },
  { key: 'order', says: '请法院调查取证', note: '您自己拿不到的材料，比如银行内部的记录' },
]
const router = useRouter()
const { typed, clear } = useDraftFields('request', () => ({
  what: undefined as DocumentSubmissionBody['what'],
  text: '',
}))
const submitProceduralRequest = async () => {
  if (!typed.value.what) throw new Error('请先在上面选一项。')
  const path = await submitDocument({ act: 'request', ...typed.value })
  clear()
  await router.push(path)
}
</script>

<template>
  <section class="card">
    <h2 class="title">您想请法院做什么？</h2>
    <div class="body">
      <ChoiceGroup v-model="typed.what" label="申请事项" :choices="REQUESTS" />
      <LongTextField v-model="typed.text" label="具体要求和理由" />
      <ActionButton :does="submitProceduralRequest">送到法院</ActionButton>
      <p class="small">准不准由法官决定，结果会显示在首页和这里。准许以前，原来的日子不变。</p>
    </div>
    <LinkRow v-if="!served.challenge" class="line" title="该由别的法院审理" to="/jurisdiction"
      >提出管辖权异议</LinkRow
    >
  </section>
  <SubmittedDocumentList title="已经申请的" :papers="submittedDocumentsOfKind('request')" />
</template>
