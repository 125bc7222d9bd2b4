<script setup lang="ts">
import { computed } from 'vue'
import { useRoute } from 'vue-router'
import { formatFieldValue } from '../common/format-field-value'
import { recordingDatesFromReport, describeRecordingDelay } from '../common/recording-time'
import { longDate } from '../common/format'
import { useLoad } from '../common/use-load'
import StatusBadge from '../common/StatusBadge.vue'
import TextWithUntranslatedNames from '../common/TextWithUntranslatedNames.vue'
import OpenFileButton from './OpenFileButton.vue'
import SelfSignedNote from './SelfSignedNote.vue'
import {
  disclosedFileNumbers,
  KEPT_KIND,
  createRecordVerifier,
  fetchLoanRecords,
  hasPassed,
  recordUrl,
  verdicts,
} from './loan-records'
import LoadingOrError from './LoadingOrError.vue'
import { tellBankText } from './hotline'

const { params } = useRoute()
const [loan, id] = [String(params.loan), String(params.record)]
const url = recordUrl(loan, id)
const { data, error, reload } = useLoad(async () => {
  const [{ records, kinds }, checker] = await Promise.all([
    fetchLoanRecords(loan),
    createRecordVerifier(loan),
  ])
  const record = records.find((one) => one.id === id)
  if (!record) throw new Error('没有找到这条记录。请返回上一页再看一次。')
  return {
    ...kinds[record.kind]!,
    isKept: record.kind === KEPT_KIND,
    corrections: records.filter((one) => one.corrects === id),
    report: await checker.check(id),
    verdict: verdicts.get(id)!,
    fingerprint: checker.fingerprint,
  }
})

/**
 * The record's field values for display. They come from the verified certificate, not from the
 * bank's unverified list of records.
 */
const values = computed(() =>
  (data.value?.fields ?? []).flatMap(({ name, label, type }) => {
    const text = data.value?.report.disclosed[name]
    return typeof text === 'string' ? [{ label, text: formatFieldValue(type, text) }] : []
  }),
)
const recordFileLabel = (fileNumber: string) =>
  data.value?.fields.find((f) => f.name === `file/${fileNumber}`)?.label
const downloadFileName = (fileNumber: string) =>
  `${data.value?.label}${fileNumber === '1' ? '' : `（${recordFileLabel(fileNumber) ?? fileNumber}）`}${data.value?.isKept ? '.sealed' : ''}`
</script>

<template>
  <LoadingOrError v-if="!data" :error="error" @again="reload" />
  <template v-else>
    <section class="card">
      <h2 class="answer">{{ data.label }}</h2>
      <div class="body">
        <p role="status">
          <StatusBadge :tone="data.verdict.tone" plain>{{ data.verdict.label }}</StatusBadge>
        </p>
        <template v-if="data.verdict.result === 'valid'">
          <p v-if="data.isKept">
            {{
              longDate(recordingDatesFromReport(data.report).fixed ?? '')
            }}存证。文件锁着，只有法院能打开。
          </p>
          <p v-else>{{ describeRecordingDelay(recordingDatesFromReport(data.report)) }}</p>
          <p class="small">
            刚才在您的手机上核对过，{{ Object.keys(data.report.times.witnesses).length }}
            家机构都有这条记录。这只说明没有改动，不说明内容一定对。
          </p>
        </template>
        <SelfSignedNote
          v-else-if="data.verdict.result === 'self_signed'"
          :bank="data.report.self_signed?.signer"
        />
        <p v-else class="why">请保存证书和文件，再{{ tellBankText }}。</p>
        <div v-for="n in disclosedFileNumbers(data.report)" :key="n" class="file">
          <OpenFileButton
            class="button"
            :class="{ quiet: data.isKept }"
            :url="`${url}/files/${n}`"
            :name="downloadFileName(n)"
            >{{ data.isKept ? '保存' : '打开' }}{{ recordFileLabel(n) }}</OpenFileButton
          >
        </div>
        <div class="file">
          <OpenFileButton
            class="button quiet"
            :url="`${url}/certificate`"
            :name="`${data.label}.gzcert`"
            >保存证书</OpenFileButton
          >
        </div>
        <details v-if="!data.report.self_signed">
          <summary>不想只靠银行的页面？</summary>
          <p class="small">
            把文件和证书保存下来，在法院网站的“核验”页再核对一次。那里显示的策略指纹应当也是
            <span class="fingerprint" translate="no">{{ data.fingerprint }}</span>
          </p>
        </details>
      </div>
    </section>
    <section v-if="hasPassed(data.verdict)" class="card">
      <h2>存证的内容</h2>
      <RouterLink
        v-for="one in data.corrections"
        :key="one.id"
        class="link"
        :to="`/loans/${loan}/records/${one.id}`"
      >
        <span
          ><StatusBadge tone="warn" plain>银行后来更正过{{ one.about }}</StatusBadge></span
        >
      </RouterLink>
      <ul class="parts">
        <li v-for="v in values" :key="v.label">
          <span class="small">{{ v.label }}</span><span
            ><TextWithUntranslatedNames :text="v.text"
          /></span>
        </li>
      </ul>
    </section>
  </template>
</template>

<style scoped src="./loan.css" />
