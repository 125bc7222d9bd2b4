<script setup lang="ts">
import { computed } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { timelineDateRange, describeRecordingDelay } from '../common/recording-time'
import { longDate } from '../common/format'
import { NoBreak } from '../common/NoBreak'
import RecordingTimeline from '../common/RecordingTimeline.vue'
import ActionButton from './ActionButton.vue'
import ChoiceGroup from './ChoiceGroup.vue'
import type { DocumentSubmissionBody } from './client'
import DownloadButton from './DownloadButton.vue'
import { useDraftFields } from './form-draft'
import EvidenceBadge from './EvidenceBadge.vue'
import LongTextField from './LongTextField.vue'
import SubmittedDocumentList from './SubmittedDocumentList.vue'
import {
  isOpen,
  submittedDocuments,
  currentDefendantApiUrl,
  served,
  submitDocument,
  suit,
} from './suit'
import { isEvidenceVerified } from './display-text'

const POINTS = [
  { key: 'true', says: '不是真的', note: '不是我签的、内容改过、和我手里的不一样' },
  { key: 'lawful', says: '来得不合法', note: '偷来的、骗我签的' },
  { key: 'relevant', says: '和这件事没有关系' },
]
const router = useRouter()
const number = Number(useRoute().params.number)
const item = computed(() => served.value.evidence.find((one) => one.number === number))
const axis = timelineDateRange(
  served.value.evidence.map((one) => one.fixing),
  suit.value.today,
)
const { typed, clear } = useDraftFields(`dispute-${number}`, () => ({
  points: [] as DocumentSubmissionBody['points'],
  text: '',
}))
const submitEvidenceObjection = async () => {
  if (!typed.value.points?.length) throw new Error('请先在上面至少勾选一项。')
  const path = await submitDocument({ act: 'dispute', item: number, ...typed.value })
  clear()
  await router.push({ path, query: { next: '/evidence' } })
}
</script>

<template>
  <p v-if="!item" class="partial">银行没有交这个编号的证据。请返回重新选择。</p>
  <template v-else>
    <section class="card">
      <h2 class="title">{{ item.name }}</h2>
      <div class="body">
        <p class="quote"><small>银行用它证明</small>{{ item.proves }}</p>
        <template v-if="isEvidenceVerified(item) && item.fixing">
          <div>
            <p class="small ends">
              <span>{{ longDate(axis.from) }}</span><span>现在</span>
            </p>
            <RecordingTimeline :of="item.fixing" v-bind="axis" />
          </div>
          <p>
            <NoBreak>{{ describeRecordingDelay(item.fixing) }}</NoBreak>
          </p>
        </template>
        <p v-else>法院核验的结果：<EvidenceBadge :item="item" /></p>
        <p v-if="item.is_private" class="limits">这是别人的身份材料，只能到法院查看。</p>
        <template v-else>
          <DownloadButton
            :url="currentDefendantApiUrl(`suit/evidence/${number}`)"
            :name="`原告证据${number}`"
            >打开文件</DownloadButton
          >
          <DownloadButton
            v-if="item.has_certificate"
            :url="currentDefendantApiUrl(`suit/evidence/${number}/certificate`)"
            :name="`原告证据${number}.gzcert`"
            >保存存证证书</DownloadButton
          >
        </template>
      </div>
    </section>
    <SubmittedDocumentList
      title="已经交的"
      :papers="submittedDocuments.filter((one) => one.content.item === number)"
    />
    <section v-if="isOpen" class="card">
      <h2>您对这份证据有什么意见（质证）？</h2>
      <div class="body">
        <ChoiceGroup v-model="typed.points" label="您的意见" :choices="POINTS" />
        <LongTextField v-model="typed.text" label="说说理由" />
        <RouterLink
          class="button quiet"
          :to="{ path: '/mine', query: { item: number, next: $route.path } }"
          >加一张照片或截图</RouterLink
        >
        <ActionButton :does="submitEvidenceObjection">送到法院</ActionButton>
        <p class="small">没有意见，什么也不用做。</p>
      </div>
    </section>
  </template>
</template>

<style scoped>
.ends {
  display: flex;
  justify-content: space-between;
}
</style>
