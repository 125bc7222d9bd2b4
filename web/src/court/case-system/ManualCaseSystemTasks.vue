<script setup lang="ts">
import { computed, ref } from 'vue'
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
 * return a document, did not accept a filing or a change, or reported an unusable event.
 */
const props = defineProps<{ organisation: string; reference: string; canAccept?: boolean }>()
const emit = defineEmits<{ newCase: [] }>()
const { data, error } = useManualCaseSystemTasks(props)
const hasTasks = computed(() => {
  if (!data.value) return false
  if (data.value.withdrawal_waits) return true
  const { papers, unmarked, filings, events, changes } = data.value
  return changes !== undefined || [papers, unmarked, filings, events].some((list) => list.length)
})
const heldSuit = computed(() => data.value?.filings.find((filing) => filing.is_held))
const files = ref<Record<number, File | undefined>>({})
const reasons = ref<Record<number, string>>({})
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
  const event = { act: 'upload', paper: documentId, paper_reason: reasons.value[documentId] }
  form.append('event', JSON.stringify(event))
  form.append('paper/1', files.value[documentId]!)
  return awaitRequestAndShowError(
    postForm(`/api/with-files${casePagePath(props)}/case-system`, form),
  )
}
const confirmManualTaskDone = (body: {
  act: 'corrected' | 'marked' | 'resend' | 'handled' | 'retry' | 'close'
  filing?: number
  events?: string[]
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
  <section v-else-if="data && hasTasks" class="panel tasks" aria-label="办案系统">
    <div v-if="data.withdrawal_waits">
      <h2>原告已申请撤诉</h2>
      <p class="soft">
        办案系统可能已收到本案。取得案号后，撤诉申请转交法官裁定；确未收到的，撤回即生效，起诉不再发送。
      </p>
    </div>
    <div v-if="heldSuit">
      <h2>本案暂缓发送</h2>
      <p>
        <StatusBadge tone="warn">{{ heldSuit.reason }}</StatusBadge>
      </p>
      <p class="soft">
        读完节点后自动继续。不能等待的，请在办案系统中按当事人查找，确无本案的才另取案号，以免重复立案。
      </p>
      <el-button v-if="canAccept" @click="emit('newCase')">确认没有案号，另取案号</el-button>
    </div>
    <div v-for="filing in data.filings.filter((one) => !one.is_held)" :key="filing.id">
      <h2>核对办案系统是否收到{{ filing.is_suit ? '本案' : `申请 ${filing.reference}` }}</h2>
      <p>
        <StatusBadge tone="warn">{{ filing.reason }}</StatusBadge>
      </p>
      <p class="soft">
        请在办案系统中查找收件编号
        {{ filing.receipt_id }}。确实没有的才重新发送，以免重复登记。<template v-if="filing.is_suit"
          >已有本案而案号未传回的，请联系运维人员。</template
        >
      </p>
      <p v-if="hasPermission('desk.enter')">
        <el-button
          :disabled="isSending"
          @click="confirmManualTaskDone({ act: 'resend', filing: filing.id })"
          >确认未收到，重新发送</el-button
        >
        <el-button
          v-if="!filing.is_suit"
          :disabled="isSending"
          @click="confirmManualTaskDone({ act: 'handled', filing: filing.id })"
          >已在办案系统中登记</el-button
        >
      </p>
    </div>
    <div v-for="{ event, cause } in data.events" :key="event">
      <h2>办案系统的节点 {{ event }} 未能登记</h2>
      <p class="soft">
        原因：{{ cause }}。请对照办案系统核对流程记录，在办案系统改正后重新读取，或补录该节点。
      </p>
      <p v-if="hasPermission('desk.enter')">
        <el-button
          :disabled="isSending"
          @click="confirmManualTaskDone({ act: 'retry', events: [event] })"
          >重新读取</el-button
        >
        <el-button
          :disabled="isSending"
          @click="confirmManualTaskDone({ act: 'close', events: [event] })"
          >已补录或无须登记</el-button
        >
      </p>
    </div>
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
      <template v-if="paper.refusal">
        <h2>办案系统的{{ stripPdfExtension(paper.name) }}未通过检查</h2>
        <p>
          <StatusBadge tone="warn" plain>{{ paper.refusal }}</StatusBadge>
        </p>
      </template>
      <h2 v-else>办案系统未传回{{ stripPdfExtension(paper.name) }}</h2>
      <p class="soft">
        平台每小时重新获取一次。请从办案系统下载该文书<template v-if="paper.number"
          >（编号 {{ paper.number }}）</template
        >后上传。上传后原告即可下载，不能撤销。
      </p>
      <template v-if="hasPermission('desk.enter')">
        <PdfFilePicker
          v-model="files[paper.id]"
          :reason="reasons[paper.id] ?? ''"
          :document-name="stripPdfExtension(paper.name)"
          @update:reason="reasons[paper.id] = $event ?? ''"
        />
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
