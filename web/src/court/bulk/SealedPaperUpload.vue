<script setup lang="ts" generic="Case extends ListedCase">
import { ref, shallowRef } from 'vue'
import { postForm } from '../../common/client'
import StatusBadge from '../../common/StatusBadge.vue'
import CaseNumberAndDefendants from '../cases/CaseNumberAndDefendants.vue'
import type { CaseKey } from '../defendants/defendant-actions'
import {
  caseKeyString,
  pickCaseKeyFields,
  type ListedCase,
  type ReloadCasesCallback,
} from './chosen-cases'

/**
 * Uploads sealed PDFs, which the server matches to the chosen cases by their case numbers. They go
 * one by one, so that progress is visible and a refused file does not block the others.
 */
const props = defineProps<{
  words: { button: string; table: string; none: string }
  route: string
  /** The request's members apart from its cases. */
  members?: object
  isDisabled?: boolean
  cases: Case[]
  waiting: Case[]
  refresh: ReloadCasesCallback
}>()
interface RejectedUpload {
  file: File
  errorMessage: string
}
const MB_MAX = 20
const refused = shallowRef<RejectedUpload[]>([])
const entered = ref(0)
const left = ref(0)

const uploadPdf = async (file: File) => {
  if (file.size > MB_MAX * 1024 * 1024) throw new Error(`超过 ${MB_MAX} MB：请压缩后上传`)
  const form = new FormData()
  const event = { cases: props.cases.map(pickCaseKeyFields), ...props.members }
  form.append('event', JSON.stringify(event))
  form.append('paper/1', file, 'paper.pdf')
  return (await postForm(`/api/with-files/${props.route}`, form)) as CaseKey
}
const uploadPdfs = async (files: File[]) => {
  if (left.value || props.isDisabled) return
  const names = new Set(files.map((file) => file.name))
  refused.value = refused.value.filter(({ file }) => !names.has(file.name))
  left.value = files.length
  for (const file of files) {
    try {
      await props.refresh([await uploadPdf(file)])
      entered.value++
    } catch (error) {
      refused.value = [...refused.value, { file, errorMessage: (error as Error).message }]
    }
    left.value--
  }
}
const uploadPickedFiles = (event: Event) => {
  const input = event.target as HTMLInputElement
  void uploadPdfs([...(input.files ?? [])])
  input.value = ''
}
const picker = ref<HTMLInputElement>()
</script>

<template>
  <div @dragover.prevent @drop.prevent="uploadPdfs([...($event.dataTransfer?.files ?? [])])">
    <div class="bar">
      <slot />
      <input
        ref="picker"
        type="file"
        accept="application/pdf,.pdf"
        multiple
        hidden
        @change="uploadPickedFiles"
      />
      <el-button
        type="primary"
        :disabled="isDisabled"
        :loading="left > 0"
        @click="picker?.click()"
        >{{ words.button }}</el-button
      >
      <span role="status"
        ><template v-if="entered || left || refused.length"
          >已登记 {{ entered }} 份{{ refused.length ? `，${refused.length} 份未登记` : ''
          }}{{ left ? `，还有 ${left} 份` : '' }}</template
        ></span
      >
    </div>
    <p class="hint soft">
      可一次选择或拖入全部已盖章的 PDF。系统按文首的案号对应案件，随即登记并发送原告。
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
    <table v-if="waiting.length" class="grid" :aria-label="words.table">
      <thead>
        <tr>
          <th scope="col" class="case">待上传的案件（{{ waiting.length }} 件）</th>
          <th v-if="$slots.remark" scope="col">说明</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="courtCase in waiting" :key="caseKeyString(courtCase)">
          <td><CaseNumberAndDefendants :court-case="courtCase" /></td>
          <td v-if="$slots.remark"><slot name="remark" :court-case="courtCase" /></td>
        </tr>
      </tbody>
    </table>
    <p v-else class="hint">{{ words.none }}</p>
  </div>
</template>

<style scoped src="../cases/case-tables.css"></style>
<style scoped src="../ui/form-fields.css"></style>
<style scoped src="./bulk.css"></style>
<style scoped>
.hint {
  padding: 0 12px 12px;
}
</style>
