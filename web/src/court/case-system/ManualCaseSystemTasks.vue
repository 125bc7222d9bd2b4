<script setup lang="ts">
import { ref } from 'vue'
import { sendAttemptCount } from '../../common/pending-actions'
import { postForm, getDataOrThrow } from '../../common/client'
import StatusBadge from '../../common/StatusBadge.vue'
import { hasPermission } from '../../common/session'
import { casePagePath } from '../cases/case-actions'
import { court } from '../client'
import PdfFilePicker from '../ui/PdfFilePicker.vue'
import { useManualCaseSystemTasks } from '../cases/case-queries'

/**
 * Lists the tasks that staff must do by hand, because the court's case management system did not
 * return a document or did not accept a change.
 */
const props = defineProps<{ organisation: string; reference: string }>()
const { data, error } = useManualCaseSystemTasks(props)
const files = ref<Record<number, File | undefined>>({})
const refusal = ref('')
const isSending = ref(false)

const awaitRequestAndShowError = async (request: Promise<unknown>) => {
  refusal.value = ''
  isSending.value = true
  try {
    await request
  } catch (refused) {
    refusal.value = (refused as Error).message
  }
  isSending.value = false
  sendAttemptCount.value++
}
const uploadMissingDocument = (documentId: number) => {
  const form = new FormData()
  form.append('event', JSON.stringify({ act: 'upload', paper: documentId }))
  form.append('paper/1', files.value[documentId]!)
  return awaitRequestAndShowError(
    postForm(`/api/with-files${casePagePath(props)}/case-system`, form),
  )
}
const confirmManualTaskDone = (body: {
  act: 'corrected' | 'marked'
  changes?: number
  item?: number
}) =>
  awaitRequestAndShowError(
    getDataOrThrow(
      court.POST('/api/cases/{organisation}/{reference}/case-system', {
        params: { path: { organisation: props.organisation, reference: props.reference } },
        body,
      }),
    ),
  )
const stripPdfExtension = (fileName: string) => fileName.replace(/\.pdf$/, '')
</script>

<template>
  <p v-if="error">
    <StatusBadge tone="warn">办案系统的待办事项加载失败：{{ error }}</StatusBadge>
  </p>
  <section
    v-else-if="data && (data.papers.length || data.unmarked.length || data.changes !== undefined)"
    class="panel tasks"
    aria-label="办案系统"
  >
    <div v-for="item in data.unmarked" :key="item.number">
      <h2>在办案系统中标记 {{ item.name }}</h2>
      <p class="soft">
        该材料现已不得送达被告，但此前可能已发送或导入。请在办案系统中核对，标记为不送达后确认。
      </p>
      <el-button
        v-if="hasPermission('desk.enter')"
        :disabled="isSending"
        @click="confirmManualTaskDone({ act: 'marked', item: item.number })"
        >已标记</el-button
      >
    </div>
    <div v-if="data.changes !== undefined">
      <h2>在办案系统中更正</h2>
      <p class="soft">
        本案的登记信息或诉讼请求已变更，未能同步到办案系统。请对照流程记录，在办案系统中更正后确认。
      </p>
      <el-button
        v-if="hasPermission('desk.enter')"
        :disabled="isSending"
        @click="confirmManualTaskDone({ act: 'corrected', changes: data.changes })"
        >已更正</el-button
      >
    </div>
    <div v-for="paper in data.papers" :key="paper.id">
      <h2>办案系统未传回{{ stripPdfExtension(paper.name) }}</h2>
      <p class="soft">
        平台每小时重新获取一次。请从办案系统下载该文书<template v-if="paper.number"
          >（编号 {{ paper.number }}）</template
        >后上传。上传后原告即可下载，不能撤销。
      </p>
      <template v-if="hasPermission('desk.enter')">
        <PdfFilePicker v-model="files[paper.id]" :document-name="stripPdfExtension(paper.name)" />
        <el-button
          type="primary"
          :disabled="!files[paper.id] || isSending"
          @click="uploadMissingDocument(paper.id)"
          >上传文书</el-button
        >
      </template>
    </div>
    <p v-if="refusal" class="refusal" role="alert">{{ refusal }}</p>
  </section>
</template>

<style scoped>
.tasks {
  display: grid;
  gap: 16px;
  padding: 14px 16px;
}
.tasks > div {
  display: grid;
  justify-items: start;
  gap: 10px;
}
.refusal {
  color: var(--bad);
}
</style>
