<script setup lang="ts">
import { computed, onUnmounted, ref, shallowRef, watch } from 'vue'
import { useRoute } from 'vue-router'
import type { Report } from 'verify-core'
import { getDataOrThrow } from '../common/client'
import {
  timelineDateRange,
  recordingDatesFromReport,
  describeRecordingDelay,
  recordingDelayBadge,
  isBindingOfScans,
  isMadeForSuit,
} from '../common/recording-time'
import { longDate } from '../common/format'
import { useLoad } from '../common/use-load'
import StatusBadge from '../common/StatusBadge.vue'
import { session } from '../common/session'
import RecordingTimeline from '../common/RecordingTimeline.vue'
import { storeEvidenceCheckResult } from './evidence-check-results'
import { phone } from './client'
import OpenFileButton from './OpenFileButton.vue'
import SelfSignedNote from './SelfSignedNote.vue'
import LoadingOrError from './LoadingOrError.vue'
import { CANNOT_CHECK, downloadVerifiableEvidence } from './verify-evidence'
import { evidenceSubtitle, whatEvidenceProves, evidenceDisplayName } from './display-text'

const route = useRoute()
const reference = String(route.params.reference)
const number = Number(route.params.number)
const path = `/phone/api/suits/${encodeURIComponent(reference)}/evidence/${number}`
const file = `${path}/original`
const certificate = `${path}/certificate`
const { data, error, reload } = useLoad(async () => {
  const params = { path: { reference } }
  const suit = await getDataOrThrow(phone.GET('/phone/api/suits/{reference}', { params }))
  const item = suit.evidence.find((e) => e.number === number)
  if (!item) throw new Error('这个案件里没有这份证据。请返回上一页。')
  return { item, of: suit.evidence.length, court: suit.court }
})
const {
  data: proof,
  error: fileError,
  reload: reloadFile,
} = useLoad(() => downloadVerifiableEvidence(reference, number))

/** The object URL of a photograph, which is shown at once. A PDF opens only on a tap. */
const picture = ref('')
watch(proof, (p) => {
  if (p?.original.type.startsWith('image/')) picture.value = URL.createObjectURL(p.original)
})
onUnmounted(() => URL.revokeObjectURL(picture.value))

const report = shallowRef<Report>()
const isBusy = ref(false)
const why = ref('')
const verifyEvidence = async () => {
  isBusy.value = true
  why.value = ''
  try {
    report.value = await proof.value?.verify()
    if (report.value && report.value.result !== 'incomplete')
      storeEvidenceCheckResult(reference, number, {
        isUnaltered: report.value.result === 'valid',
        recordingDates: recordingDates.value,
      })
  } catch {
    why.value = CANNOT_CHECK
  }
  isBusy.value = false
}

const formatFileSize = (bytes: number): string =>
  bytes < 1048576 ? `${Math.ceil(bytes / 1024)} KB` : `${(bytes / 1048576).toFixed(1)} MB`
/** Formats Unix seconds as Beijing time, such as 2025年9月10日 9时22分. */
const formatBeijingDateTime = (unixSeconds: number): string => {
  const at = new Date((unixSeconds + 8 * 3600) * 1000).toISOString()
  return `${longDate(at)} ${+at.slice(11, 13)}时${at.slice(14, 16)}分`
}
const signers = computed(() => Object.keys(report.value?.times.witnesses ?? {}).length)
/**
 * The dates on which the evidence arose and was recorded. They come from the certificate once this
 * phone has verified it, and from the server until then. The summary of a generated document's
 * source records always comes from the server, because the phone does not have those records.
 */
const recordingDates = computed(() => {
  const fromServer = data.value?.item.fixing
  if (report.value?.result !== 'valid') return fromServer
  const fromCertificate = recordingDatesFromReport(report.value)
  if (isBindingOfScans(report.value)) return { ...fromServer, ...fromCertificate }
  return fromCertificate.basis && fromServer?.basis
    ? { ...fromCertificate, basis: fromServer.basis }
    : fromCertificate
})
const fileWord = computed(() => (data.value?.item.is_copy ? '副本' : '原件'))
const fileName = computed(
  () => `证据${number} ${data.value ? evidenceDisplayName(data.value.item) : ''}`,
)
const isAtOnce = computed(
  () => !!recordingDates.value && recordingDelayBadge(recordingDates.value).tone === 'ok',
)
const axis = computed(() => timelineDateRange([recordingDates.value], session.value?.today ?? ''))
const verdict = computed(() => {
  const isSigned = /^(contract|guarantee|security)$/.test(data.value?.item.kind ?? '')
  if (isSigned && !recordingDates.value?.basis)
    return isAtOnce.value ? '签好以后没有改过' : '签好以后有没有改过，不能证明'
  if (isAtOnce.value) return '存证以后没有改过'
  return isMadeForSuit(recordingDates.value)
    ? '这是银行为起诉制作的材料'
    : '存证以前有没有改过，不能证明'
})
</script>

<template>
  <LoadingOrError v-if="!data" :error="error" @again="reload" />
  <template v-else>
    <section class="card">
      <p class="small nth">证据 {{ number }}，共 {{ data.of }} 份</p>
      <h2 class="name">{{ evidenceDisplayName(data.item) }}</h2>
      <p class="aim">
        <template v-if="evidenceSubtitle(data.item)">{{ evidenceSubtitle(data.item) }}。</template
        >银行用它证明：{{ whatEvidenceProves(data.item) }}。
      </p>
      <img v-if="picture" class="picture" :src="picture" :alt="evidenceDisplayName(data.item)" />
      <OpenFileButton class="link line" :url="file" :name="fileName">
        <span class="thumb">
          <span v-if="!picture" class="leaf" aria-hidden="true"
            ><b>{{ evidenceDisplayName(data.item) }}</b
            ><i /><i /><i /><i
          /></span>
          <span class="open"
            ><b>打开{{ fileWord }}</b
            ><span class="small"
              >{{ data.item.pages }} 页<template v-if="proof"
                >，{{ formatFileSize(proof.original.size) }}</template
              ></span
            ></span
          >
        </span>
      </OpenFileButton>
    </section>

    <section class="card check" aria-live="polite">
      <template v-if="report?.result === 'valid'">
        <h2>
          <StatusBadge :tone="isAtOnce ? 'ok' : 'warn'" plain>{{ verdict }}</StatusBadge>
        </h2>
        <div v-if="recordingDates" class="when">
          <p class="small ends">
            <span>{{ longDate(axis.from) }}</span><span>现在</span>
          </p>
          <RecordingTimeline :of="recordingDates" v-bind="axis" />
          <p>{{ describeRecordingDelay(recordingDates) }}</p>
        </div>
        <ul>
          <li>和存证时的文件一样</li>
          <li>{{ signers }} 家机构都有记录</li>
          <li v-if="report.proven_time">
            存证时间是 {{ formatBeijingDateTime(report.proven_time) }}
          </li>
        </ul>
        <p class="not">
          这只说明文件{{
            isAtOnce ? '' : '存证以后'
          }}没有改动。是不是您本人签的、内容对不对，您都可以向法院提出意见（质证）。
        </p>
      </template>
      <template v-else-if="report?.result === 'invalid'">
        <h2><StatusBadge tone="bad" plain>这不是当时存证的那份文件</StatusBadge></h2>
        <p>
          哪怕只改过一个字，也会是这个结果。请告诉法院：<a
            :href="`tel:${data.court.phone ?? '12368'}`"
            >{{ data.court.phone ?? '12368' }}</a
          >。
        </p>
      </template>
      <template v-else-if="report?.self_signed?.lacks_only_witness">
        <h2><StatusBadge tone="wait" plain>和银行自己的记录一样</StatusBadge></h2>
        <SelfSignedNote :bank="report.self_signed.signer" />
        <p class="not">是不是您本人签的、内容对不对，您都可以向法院提出意见（质证）。</p>
      </template>
      <template v-else-if="report">
        <h2><StatusBadge tone="warn" plain>现在还不能完成核对</StatusBadge></h2>
        <p>法院的记录还没有到齐。请明天再核对一次。</p>
      </template>
      <template v-else>
        <h2>这份文件有没有被改过？</h2>
        <p v-if="recordingDates && !isAtOnce" class="when">
          {{ describeRecordingDelay(recordingDates) }}
        </p>
        <p v-if="recordingDates?.is_self_signed" class="small">
          您可以在手机上核对它和银行自己的记录是否一样，不收费。
        </p>
        <p v-else class="small">
          银行为它留下了记录，以后改动能查出来（存证）。在您的手机上核对，断网也可以，不收费。
        </p>
        <p v-if="fileError || why" class="why" role="alert">{{ fileError || why }}</p>
        <button v-if="fileError" type="button" class="button" @click="reloadFile">重新加载</button>
        <button
          v-else
          type="button"
          class="button"
          :disabled="!proof || isBusy"
          @click="verifyEvidence"
        >
          {{ proof ? (isBusy ? '正在核对' : '核对这份文件') : '正在加载文件' }}
        </button>
      </template>
      <details v-if="report && !report.self_signed">
        <summary>不想只靠银行的页面？</summary>
        <p class="small">
          这一页由银行提供。打开{{
            fileWord
          }}并保存，再保存证书，在法院网站的“核验”页再核对一次。那里显示的策略指纹应当也是
          <span class="print" translate="no">{{ proof?.policyDigest }}</span>
        </p>
        <OpenFileButton class="button quiet" :url="certificate" :name="`${fileName}.gzcert`"
          >保存证书</OpenFileButton
        >
      </details>
    </section>
  </template>
</template>

<style scoped>
.nth {
  padding: 12px 16px 0;
}
.card .name {
  padding-top: 0;
  font-size: var(--title);
}
.aim {
  padding: 0 16px 12px;
}
.picture {
  display: block;
  width: 100%;
  border-top: 1px solid var(--line);
}
.thumb {
  display: flex;
  gap: 16px;
  align-items: center;
  color: var(--brand);
}
.open {
  display: grid;
}
.leaf {
  display: grid;
  gap: 6px;
  align-content: start;
  width: 74px;
  height: 100px;
  padding: 10px 7px;
  border: 1px solid var(--line-strong);
  background: #fff;
  color: var(--ink);
}
.leaf b {
  overflow: hidden;
  max-height: 30px;
  font: 700 7px/1.4 var(--song);
  text-align: center;
}
.leaf i {
  height: 2px;
  background: #cfd6dc;
}
.leaf i:last-child {
  width: 60%;
}
.check {
  padding: 0 16px 16px;
}
.check h2 {
  padding: 14px 0 2px;
}
.check h2 .mark {
  align-items: flex-start;
  line-height: inherit;
  white-space: normal;
}
.check h2 .mark :deep(svg) {
  margin-top: 0.25em;
}
.when {
  display: grid;
  gap: 4px;
  padding: 6px 0;
  word-break: keep-all;
  overflow-wrap: anywhere;
}
.ends {
  display: flex;
  justify-content: space-between;
}
.check :deep(.button),
.check :deep(.saving) {
  margin-top: 12px;
}
.check ul {
  padding: 4px 0 10px;
}
.check li {
  position: relative;
  padding: 3px 0 3px 1.3rem;
}
.check li::before {
  position: absolute;
  top: 0.55rem;
  left: 0.3rem;
  width: 0.35rem;
  height: 0.65rem;
  border: solid var(--ok);
  border-width: 0 2px 2px 0;
  content: '';
  transform: rotate(45deg);
}
.not {
  padding: 10px 12px;
  border-left: 3px solid var(--line-strong);
  background: var(--sunk);
  font-size: var(--note);
}
summary {
  display: flex;
  align-items: center;
  min-height: var(--target);
  color: var(--brand);
  font-size: var(--note);
}
.print {
  font-family: var(--mono);
  overflow-wrap: anywhere;
}
.why {
  margin-top: 10px;
  padding: 10px 12px;
  border-radius: 6px;
  background: var(--bad-soft);
  color: var(--bad);
}
@media print {
  details {
    display: none;
  }
}
</style>
