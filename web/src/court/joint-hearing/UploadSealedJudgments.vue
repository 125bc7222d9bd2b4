<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { postForm } from '../../common/client'
import DayField from '../../common/DayField.vue'
import StatusBadge from '../../common/StatusBadge.vue'
import { session } from '../../common/session'
import CaseNumberAndDefendants from '../cases/CaseNumberAndDefendants.vue'
import type { CaseKey } from '../defendants/defendant-actions'
import {
  caseKeyString,
  needsJudgmentUpload,
  pickCaseKeyFields,
  type ReloadCasesCallback,
  type JointHearingCase,
} from './joint-hearing-cases'

/**
 * Uploads the judgments' PDFs one by one, so that progress is visible and a refused file does not
 * block the others.
 */
const props = defineProps<{ cases: JointHearingCase[]; refresh: ReloadCasesCallback }>()
interface RejectedUpload {
  file: File
  errorMessage: string
}
const MB_MAX = 20
const on = defineModel<string>('on', { required: true })
const reason = ref('')
const waiting = computed(() => props.cases.filter(needsJudgmentUpload))
const needsReason = computed(() =>
  waiting.value.some((courtCase) => courtCase.stage === 'scheduled' || courtCase.is_colleagues),
)
const refused = shallowRef<RejectedUpload[]>([])
const entered = ref(0)
const left = ref(0)

const uploadJudgmentPdf = async (file: File) => {
  if (file.size > MB_MAX * 1024 * 1024) throw new Error(`超过 ${MB_MAX} MB：请压缩后上传`)
  const form = new FormData()
  const event = {
    cases: props.cases.map(pickCaseKeyFields),
    on: on.value,
    reason: reason.value,
  }
  form.append('event', JSON.stringify(event))
  form.append('paper/1', file, 'judgment.pdf')
  return (await postForm('/api/with-files/judgments/sealed', form)) as CaseKey
}
const uploadJudgmentPdfs = async (files: File[]) => {
  if (left.value || !on.value) return
  const names = new Set(files.map((file) => file.name))
  refused.value = refused.value.filter(({ file }) => !names.has(file.name))
  left.value = files.length
  for (const file of files) {
    try {
      await props.refresh([await uploadJudgmentPdf(file)])
      entered.value++
    } catch (error) {
      refused.value = [...refused.value, { file, errorMessage: (error as Error).message }]
    }
    left.value--
  }
}
const uploadPickedFiles = (event: Event) => {
  const input = event.target as HTMLInputElement
  void uploadJudgmentPdfs([...(input.files ?? [])])
  input.value = ''
}
const picker = ref<HTMLInputElement>()
</script>

<template>
  <div
    @dragover.prevent
    @drop.prevent="uploadJudgmentPdfs([...($event.dataTransfer?.files ?? [])])"
  >
    <div class="bar">
      <label for="judged-on">判决日期</label>
      <DayField id="judged-on" v-model="on" :latest="session?.today" />
      <label v-if="needsReason"
        >代为或提前裁判的理由<input v-model="reason" maxlength="200"
      /></label>
      <input
        ref="picker"
        type="file"
        accept="application/pdf,.pdf"
        multiple
        hidden
        @change="uploadPickedFiles"
      />
      <el-button type="primary" :disabled="!on" :loading="left > 0" @click="picker?.click()"
        >选择判决书并登记</el-button
      >
      <span role="status"
        ><template v-if="entered || left || refused.length"
          >已登记 {{ entered }} 份{{ refused.length ? `，${refused.length} 份未登记` : ''
          }}{{ left ? `，还有 ${left} 份` : '' }}</template
        ></span
      >
    </div>
    <p class="hint soft">
      可一次选择或拖入全部已盖章的 PDF。系统按文首的案号对应案件，随即登记判决并发送原告。
    </p>
    <template v-if="refused.length">
      <table class="grid" aria-label="未登记的文件">
        <thead>
          <tr>
            <th scope="col" class="case">未登记的文件</th>
            <th scope="col">原因</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="({ file, errorMessage }, i) in refused" :key="i">
            <td>{{ file.name }}</td>
            <td>
              <StatusBadge tone="bad" plain>{{ errorMessage }}</StatusBadge>
            </td>
          </tr>
        </tbody>
      </table>
    </template>
    <table v-if="waiting.length" class="grid" aria-label="待上传判决书的案件">
      <thead>
        <tr>
          <th scope="col" class="case">待上传的案件（{{ waiting.length }} 件）</th>
          <th scope="col">说明</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="courtCase in waiting" :key="caseKeyString(courtCase)">
          <td><CaseNumberAndDefendants :court-case="courtCase" /></td>
          <td>
            <template v-if="courtCase.judgment">办案系统已同步判决，文书未上传</template>
            <p v-for="({ text }, i) in courtCase.obstacles" :key="i">
              <StatusBadge tone="warn" plain>{{ text }}</StatusBadge>
            </p>
          </td>
        </tr>
      </tbody>
    </table>
    <p v-else class="hint">本批暂无待上传判决书的案件。</p>
  </div>
</template>

<style scoped src="../cases/case-tables.css"></style>
<style scoped src="../ui/form-fields.css"></style>
<style scoped src="./joint-hearing.css"></style>
<style scoped>
.hint {
  padding: 0 12px 12px;
}
</style>
