<script setup lang="ts">
import { computed, onUnmounted, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import EmptyState from '../../common/EmptyState.vue'
import { getDataOrThrow } from '../../common/client'
import { useLoad } from '../../common/use-load'
import { hasPermission } from '../../common/session'
import { bank } from '../api-client'
import FileParsingSummary from './FileParsingSummary.vue'
import RejectedRows from './RejectedRows.vue'
import { isUploading, validateAndUploadFiles, uploadState } from './upload'
import BatchProgress from './BatchProgress.vue'
import UnmatchedRecords from './UnmatchedRecords.vue'
import {
  formatCount,
  batchOutcomeHeading,
  isBatchInProgress,
  formatMonthDayTime,
  unrecordedRowCount,
  batchSubmitterLabel,
} from './labels'

/** One batch file's page: its outcome, and how to fix its rejected rows. */
const route = useRoute()
const router = useRouter()
const id = computed(() => Number(route.params.id))
const batchRequestParams = () => ({ path: { id: id.value } })
const { data, error, isLoading, reload } = useLoad(() =>
  getDataOrThrow(bank.GET('/api/intake/batches/{id}', { params: batchRequestParams() })),
)
watch(id, () => {
  data.value = undefined
  void reload()
})

let timer = 0
watch([data, isLoading], () => {
  clearTimeout(timer)
  const b = data.value
  if (isLoading.value || !b || !(isBatchInProgress(b) || b.unpublished > 0)) return
  timer = window.setTimeout(reload, isBatchInProgress(b) ? 700 : 3000)
})
onUnmounted(() => clearTimeout(timer))

const seconds = computed(() => {
  const { given_at, ended_at } = data.value ?? {}
  if (!given_at || !ended_at || isBatchInProgress(data.value!)) return ''
  return ((Date.parse(ended_at) - Date.parse(given_at)) / 1000).toFixed(1)
})
/** The rows outside the file's table are named in the summary of how it was read. */
const refusedInTable = computed(() =>
  (data.value?.read_as?.skipped ?? []).reduce(
    (n, part) => n - part.refused,
    data.value ? unrecordedRowCount(data.value) : 0,
  ),
)
const hasStoredRejectedRows = computed(() => (data.value?.kept ?? 0) > 0)

const why = ref('')
const downloadRejectedRows = async () => {
  const call = bank.GET('/api/intake/batches/{id}/file', {
    params: batchRequestParams(),
    parseAs: 'blob',
  })
  try {
    const file = await getDataOrThrow(call)
    const named = (await call).response.headers.get('Content-Disposition') ?? ''
    const link = document.createElement('a')
    link.href = URL.createObjectURL(file as unknown as Blob)
    link.download = decodeURIComponent(named.split("UTF-8''")[1] ?? '待改.xlsx')
    link.click()
    setTimeout(() => URL.revokeObjectURL(link.href), 60000)
    why.value = ''
  } catch (refusal) {
    why.value = (refusal as Error).message
  }
}
const input = ref<HTMLInputElement>()
const uploadCorrectedRows = async () => {
  const files = [...(input.value?.files ?? [])]
  input.value!.value = ''
  const [next] = await validateAndUploadFiles(files, id.value)
  if (next !== undefined) await router.push(`/intake/${next}`)
}
</script>

<template>
  <EmptyState v-if="error && !data" kind="error" title="批次加载失败" :says="error">
    <el-button @click="reload">重试</el-button>
  </EmptyState>
  <EmptyState v-else-if="!data" kind="loading" />
  <template v-else>
    <div class="top">
      <div>
        <p class="crumb no-print"><RouterLink to="/intake">数据接入</RouterLink></p>
        <h1 aria-live="polite">{{ batchOutcomeHeading(data) }}</h1>
        <p class="soft context">
          <span class="mono" translate="no">{{ data.name }}</span>
          <span v-if="data.kind">{{ data.kind }}</span>
          <span>{{ batchSubmitterLabel(data) }}</span>
          <span v-if="data.given_at" class="num">{{ formatMonthDayTime(data.given_at) }} 收到</span>
          <span v-if="seconds">用时 {{ seconds }} 秒</span>
          <RouterLink v-if="data.mends" :to="`/intake/${data.mends}`">修改自上一批次</RouterLink>
        </p>
      </div>
      <div v-if="hasStoredRejectedRows && hasPermission('evidence.rows')" class="acts no-print">
        <el-button @click="downloadRejectedRows"
          >下载这 {{ formatCount(data.kept ?? 0) }} 行</el-button
        >
        <input
          ref="input"
          type="file"
          multiple
          hidden
          data-test="mended"
          @change="uploadCorrectedRows"
        />
        <el-button type="primary" :loading="isUploading()" @click="input?.click()">
          上传修改后的行
        </el-button>
      </div>
    </div>
    <EmptyState v-if="error" kind="partial" title="以下数据可能不是最新" :says="error" />
    <p v-if="why || uploadState.error" class="bad" role="alert">{{ why || uploadState.error }}</p>
    <p v-if="uploadState.skippedMessage" class="soft left" role="status">
      {{ uploadState.skippedMessage }}
    </p>
    <section v-if="data.state === 'unreadable'" class="panel reason">
      <h2>原因</h2>
      <p>{{ data.reason }}</p>
      <p class="soft">
        修改后请<RouterLink to="/intake">重新上传</RouterLink>整个文件；上传页列有可识别的文件名。
      </p>
    </section>
    <template v-else>
      <BatchProgress :batch="data" />
      <FileParsingSummary v-if="data.read_as" :reading="data.read_as" />
      <p v-if="isBatchInProgress(data)" class="soft">
        可离开本页，读取完成后在“数据接入”中查看结果。
      </p>
      <p v-else-if="data.state === 'broken_off'" class="soft">
        请重新提交同一文件：已接收的行将自动识别，不会重复。
      </p>
      <p v-else-if="hasStoredRejectedRows && !hasPermission('evidence.rows')" class="soft">
        未接收的行含有客户信息，请由经办人或复核人在本页查看。
      </p>
      <RejectedRows v-else-if="hasStoredRejectedRows" :key="data.id" :batch="data" />
      <section v-else-if="refusedInTable > 0" class="panel">
        <EmptyState
          kind="empty"
          title="未接收的行已删除"
          says="这些行含有个人信息，仅保留 7 天。请在原文件中修改后重新提交。"
        />
      </section>
      <RejectedRows
        v-if="(data.noticed ?? 0) > 0 && hasPermission('evidence.rows')"
        :key="`noticed ${data.id}`"
        :batch="data"
        noticed
      />
      <UnmatchedRecords
        v-if="!isBatchInProgress(data)"
        :key="`strays ${data.id}`"
        :batch="data.id"
      />
    </template>
  </template>
</template>

<style scoped>
.top {
  display: flex;
  flex-wrap: wrap;
  gap: var(--s4);
  align-items: flex-end;
  justify-content: space-between;
  margin-bottom: var(--s4);
}
.top > div {
  min-width: 0;
}
.crumb {
  font-size: var(--t-table);
}
.context {
  display: flex;
  flex-wrap: wrap;
  gap: 0 16px;
  align-items: baseline;
  overflow-wrap: anywhere;
}
.acts {
  display: flex;
  flex-wrap: wrap;
  gap: 8px;
}
.acts .el-button {
  margin: 0;
}
.reason {
  display: grid;
  gap: 6px;
  padding: 16px 20px;
  border-left: 3px solid var(--bad);
}
.left {
  margin-bottom: var(--s3);
}
.bad {
  margin-bottom: var(--s3);
  color: var(--bad);
}
</style>
