<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { postJson } from '../common/client'
import { longDate } from '../common/format'
import StatusBadge from '../common/StatusBadge.vue'
import ActionButton from './ActionButton.vue'
import AppealFee from './AppealFee.vue'
import DownloadButton from './DownloadButton.vue'
import {
  isOpen,
  submittedDocuments,
  reloadSuitAndDocuments,
  currentDefendantApiUrl,
  suit,
} from './suit'
import {
  submissionFileName,
  isEvidenceVerified,
  formatBeijingDateTime,
  submissionStatusText,
} from './display-text'

const { params, query } = useRoute()
const router = useRouter()
const number = Number(params.number)
const paper = computed(() => submittedDocuments.value.find((one) => one.number === number))
const submissionUrl = (subpath: string) => currentDefendantApiUrl(`papers/${number}/${subpath}`)
const onward = query.next === '/address' ? '下一步：确认收文件的地址' : '接着办'
const printPage = () => window.print()

const mayTakeBack = computed(
  () => isOpen.value && !!paper.value?.forward_by && suit.value.agent?.powers !== 'general',
)
const isTakingBack = ref(false)
const withdrawSubmission = async () => {
  await postJson(submissionUrl('take-back'), {})
  submittedDocuments.value = submittedDocuments.value.filter((one) => one.number !== number)
  await router.replace('/sent')
}
</script>

<template>
  <p v-if="!paper" class="partial">没有这份材料。它可能已经撤回，或者被您后来交的替换了。</p>
  <template v-else>
    <section class="card">
      <h2 class="title"><StatusBadge tone="ok" plain>法院收到了</StatusBadge></h2>
      <dl class="facts">
        <dt>材料</dt>
        <dd>{{ paper.label }}</dd>
        <dt>时间</dt>
        <dd>
          {{
            paper.is_on_paper
              ? `${longDate(paper.came_on)}，纸质`
              : formatBeijingDateTime(paper.received_at)
          }}
        </dd>
        <dt>被告</dt>
        <dd>{{ suit.name }}</dd>
        <dt>案号</dt>
        <dd>{{ suit.case_number }}</dd>
        <template v-if="paper.content.address">
          <dt>地址</dt>
          <dd>{{ paper.content.address }} {{ paper.content.phone }}</dd>
        </template>
        <dt>现在</dt>
        <dd>{{ submissionStatusText(paper) }}{{ paper.reason && `：${paper.reason}` }}</dd>
      </dl>
      <div class="body">
        <template v-if="paper.content.against">
          <p v-if="paper.is_late && !paper.ruling" class="partial">
            上诉状是过了期限交的。法官准许以前，不算上诉。
          </p>
          <AppealFee v-if="paper.ruling !== 'refused'" :against="paper.content.against" />
          <p v-if="paper.content.relief" class="quote">
            <small>上诉请求</small>{{ paper.content.relief }}
          </p>
        </template>
        <p v-else-if="paper.is_late" class="partial">
          这份材料是过了期限交的，是否采纳由法官决定。
        </p>
        <p v-if="paper.is_after_answer" class="partial">
          这份异议是答复以后提出的，法院可能不再审查。
        </p>
        <p v-if="paper.content.text" class="quote"><small>您写的</small>{{ paper.content.text }}</p>
        <RouterLink class="button" :to="String(query.next ?? '/')">{{
          query.next ? onward : '回到我的案件'
        }}</RouterLink>
        <DownloadButton :url="submissionUrl('file')" :name="submissionFileName(paper)">{{
          paper.is_certificate ? '保存交的证书' : '打开交的文件'
        }}</DownloadButton>
      </div>
    </section>

    <section v-if="paper.response" class="card">
      <h2>银行的意见（{{ paper.response.stances ? '质证' : '答辩' }}）</h2>
      <div class="body">
        <p v-if="paper.response.stances">
          这份证据是不是真的、来源是否合法、与本案有没有关系，银行的意见是：{{
            paper.response.stances
          }}。
        </p>
        <p v-if="paper.response.text" class="quote">
          <small>银行说</small>{{ paper.response.text }}
        </p>
        <p class="small">
          法院 {{ longDate(paper.response.came_on) }}收到。这只是银行的意见，结果由法官决定。
        </p>
        <DownloadButton
          v-if="paper.response.sm3"
          :url="currentDefendantApiUrl(`suit/papers/${paper.response.sm3}`)"
          name="银行的意见"
          >打开银行的意见</DownloadButton
        >
      </div>
    </section>

    <section v-if="paper.check" class="card">
      <h2>存证</h2>
      <div v-if="isEvidenceVerified(paper.check) && paper.check.fixed" class="body">
        <template v-if="paper.check.kept">
          <p>这是您 {{ longDate(paper.check.fixed) }}留存的。法院打开核对过，从那天起没有改过。</p>
          <DownloadButton
            :url="currentDefendantApiUrl(`kept/${paper.check.kept}/certificate`)"
            :name="`${paper.label}（留存证书）.gzcert`"
            >保存留存时的证书</DownloadButton
          >
        </template>
        <p v-else>
          法院在
          {{
            longDate(paper.check.fixed)
          }}为它留下了记录，以后改动能查出来。在这以前有没有改过，记录说明不了。
        </p>
        <DownloadButton :url="submissionUrl('certificate')" :name="`${paper.label}.gzcert`"
          >保存存证证书</DownloadButton
        >
      </div>
      <div v-else class="body">
        <p v-if="paper.check.result === 'pending'">
          存证还没有完成。您不用再交：回执已经证明您是哪天交的。
        </p>
        <p v-else>法院核验的结果：{{ paper.check.result_label }}。请联系法院。</p>
        <ActionButton :does="reloadSuitAndDocuments" quiet>再查一次</ActionButton>
      </div>
    </section>

    <section class="card">
      <h2>回执</h2>
      <div class="body">
        <p>回执有法院的电子签名。它证明您哪天交的，不证明内容属实。</p>
        <p class="small">
          编号 <span translate="no">{{ paper.receipt_id }}</span>
        </p>
        <pre class="paper">{{ paper.receipt }}</pre>
        <DownloadButton :url="submissionUrl('receipt.pdf')" :name="`收件回执${number}`"
          >打开回执</DownloadButton
        >
        <button type="button" class="button quiet" @click="printPage">打印本页</button>
      </div>
    </section>

    <section v-if="mayTakeBack" class="card no-print">
      <h2>交错了？</h2>
      <div class="body">
        <p>法院 5 天以内转给银行。转出以前，您可以撤回。</p>
        <button type="button" class="button quiet" @click="isTakingBack = !isTakingBack">
          {{ isTakingBack ? '不撤回了' : '撤回这份材料' }}
        </button>
        <template v-if="isTakingBack">
          <p class="partial">撤回以后就算没有交过。再交，按再交的日子算。</p>
          <ActionButton :does="withdrawSubmission">确认撤回</ActionButton>
        </template>
      </div>
    </section>
  </template>
</template>

<style scoped>
pre.paper {
  font: 7pt var(--mono);
  text-align: left;
  white-space: pre-wrap;
}
</style>
