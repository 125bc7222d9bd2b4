<script setup lang="ts">
import { computed, shallowRef, watch } from 'vue'
import HolidayNote from '../../common/HolidayNote.vue'
import { sendAttemptCount } from '../../common/pending-actions'
import { getDataOrThrow } from '../../common/client'
import { formatDateWithYearIfFar, daysLeftText } from '../../common/format'
import { useLoad } from '../../common/use-load'
import StatusBadge, { type Tone } from '../../common/StatusBadge.vue'
import { session } from '../../common/session'
import {
  formatFileSize,
  startCaseFilesDownload,
  useOneRequestAtATime,
  type CaseFilesDownload,
  type CaseFileEntry,
} from './case-files'
import { caseDocumentUrl } from '../cases/case-actions'
import { court } from '../client'
import DownloadsAwaitingImport from './DownloadsAwaitingImport.vue'

/**
 * Lists the case's files. Staff of the first-instance court also see which files have reached the
 * court's case management system.
 */
const props = defineProps<{ organisation: string; reference: string; isAbove?: boolean }>()
const ROUTE = '/api/cases/{organisation}/{reference}/files'
const caseRequestParams = () => ({
  path: { organisation: props.organisation, reference: props.reference },
})
const { data, error, reload, startPolling } = useLoad(
  () => getDataOrThrow(court.GET(ROUTE, { params: caseRequestParams() })),
  30,
)
watch(sendAttemptCount, reload)
const TONES: Record<NonNullable<CaseFileEntry['state']>, Tone> = {
  waiting: 'wait',
  sent: 'ok',
  refused: 'bad',
  manual: 'warn',
  imported: 'ok',
}
const filesToImport = computed(
  () => data.value?.items.filter((i) => !i.is_struck && i.state && TONES[i.state] !== 'ok') ?? [],
)
startPolling(
  3,
  () => data.value?.stage === 'growing' || filesToImport.value.some((i) => i.state === 'waiting'),
)

const today = computed(() => session.value?.today ?? '')
/**
 * Returns link attributes that open a PDF or an image in a new tab, and download any other file.
 */
const fileLinkAttributes = ({ name }: CaseFileEntry) =>
  /\.(pdf|png|jpe?g)$/i.test(name) ? { target: '_blank', rel: 'noopener' } : { download: name }
const started = shallowRef<CaseFilesDownload>()
const { isBusy, refusal, run } = useOneRequestAtATime()
const generateCaseFileList = () =>
  run(() => getDataOrThrow(court.POST(ROUTE, { params: caseRequestParams() })).then(reload))
const downloadCaseFiles = (scope: 'all' | 'open') =>
  run(async () => {
    started.value = await startCaseFilesDownload([props], scope)
    await reload()
  })
const reloadAfterImportConfirmed = async () => {
  await reload()
  started.value = undefined
}
</script>

<template>
  <p v-if="error">
    <StatusBadge tone="warn">卷宗加载失败：{{ error }}</StatusBadge>
  </p>
  <section v-else-if="data && data.stage !== 'unnumbered'" class="panel" aria-label="卷宗">
    <header>
      <h2>
        {{ data.items.length ? `卷宗 ${data.items.length} 份` : '卷宗' }}
      </h2>
      <div class="no-print">
        <el-button
          v-if="data.stage === 'unmade' && data.can_import"
          :disabled="isBusy"
          @click="generateCaseFileList"
          >生成卷宗目录</el-button
        >
        <el-button
          v-if="data.can_import && filesToImport.length && filesToImport.length < data.items.length"
          :disabled="isBusy"
          @click="downloadCaseFiles('open')"
          >下载待导入的 {{ filesToImport.length }} 份</el-button
        >
        <el-button :loading="isBusy" @click="downloadCaseFiles('all')">下载卷宗</el-button>
      </div>
    </header>
    <p v-if="refusal" class="says" role="alert">
      <StatusBadge tone="bad">{{ refusal }}</StatusBadge>
    </p>
    <p v-if="data.import_by" class="says">
      <StatusBadge :tone="data.import_by < today ? 'bad' : 'warn'" clock
        >导入办案系统：{{ formatDateWithYearIfFar(today, data.import_by) }}截止，{{
          daysLeftText(today, data.import_by)
        }}</StatusBadge
      ><HolidayNote :on="data.import_by" short />
    </p>
    <p v-if="data.stage === 'unmade'" class="says soft">本案立案时未生成卷宗目录。</p>
    <p v-if="data.stage === 'growing'" class="says soft">卷宗目录更新中。</p>
    <DownloadsAwaitingImport
      v-if="data.can_import"
      :downloads="data.downloads"
      :started="filesToImport.length ? started : undefined"
      @confirmed="reloadAfterImportConfirmed"
    />
    <table v-if="data.items.length" class="grid">
      <thead>
        <tr>
          <th scope="col">文件</th>
          <th scope="col" class="who">提交人</th>
          <th v-if="!isAbove" scope="col" class="state">状态</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="item in data.items" :key="item.number">
          <td>
            <a :href="caseDocumentUrl(props, item.sm3)" v-bind="fileLinkAttributes(item)">{{
              item.name
            }}</a>
            <span class="soft size">{{ formatFileSize(item.size) }}</span>
            <StatusBadge v-if="item.is_restricted" tone="warn">不得送达被告</StatusBadge>
            <StatusBadge v-if="isAbove && item.is_struck" tone="wait">登记已撤销</StatusBadge>
          </td>
          <td>{{ item.submitter }}</td>
          <td v-if="item.state && item.is_struck">
            <StatusBadge tone="wait" plain>登记已撤销</StatusBadge>
            <p v-if="TONES[item.state] === 'ok'" class="soft">
              {{ item.state_label }}，请在办案系统中另行处理
            </p>
          </td>
          <td v-else-if="item.state">
            <StatusBadge :tone="TONES[item.state]" plain>{{ item.state_label }}</StatusBadge>
            <p v-if="item.note" class="soft">{{ item.note }}</p>
          </td>
        </tr>
      </tbody>
    </table>
  </section>
</template>

<style scoped src="../cases/case-tables.css"></style>
<style scoped>
header {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  justify-content: space-between;
  gap: 8px;
  padding: 12px 18px;
}
.says {
  padding: 0 18px 12px;
}
.says .mark {
  white-space: normal;
}
table {
  table-layout: fixed;
  border-top: 1px solid var(--line);
}
.who {
  width: 34%;
}
.state {
  width: 20%;
}
.size {
  margin: 0 8px;
  white-space: nowrap;
}
</style>
