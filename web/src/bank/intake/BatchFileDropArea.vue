<script setup lang="ts">
import { onMounted, onUnmounted, ref } from 'vue'
import { useRouter } from 'vue-router'
import { readDroppedFiles, LIMITS } from './file-selection'
import FileParsingSummary from './FileParsingSummary.vue'
import {
  confirmOrCancelUpload,
  isUploading,
  validateAndUploadFiles,
  uploadState,
  cancelUpload,
} from './upload'
import { formatCount } from './labels'

/** The area for dropping or choosing batch files, with the upload's progress. */
const props = defineProps<{ kinds: { begins: string; kind: string }[] }>()
/**
 * Returns the label of a kind of batch file, with the file name prefix if the kind has several
 * formats.
 */
const fileKindLabel = ({ kind, begins }: (typeof props.kinds)[number]) =>
  props.kinds.filter((one) => one.kind === kind).length > 1 ? `${kind}（${begins}）` : kind
const emit = defineEmits<{ handed: [] }>()
const input = ref<HTMLInputElement>()
const isOver = ref(false)
const router = useRouter()

const uploadAndShowBatches = async (files: File[]) => {
  const [first, ...more] = await validateAndUploadFiles(files)
  if (first === undefined) return
  if (more.length === 0) await router.push(`/intake/${first}`)
  else emit('handed')
}
const onFilesChosen = () => {
  const files = [...(input.value?.files ?? [])]
  input.value!.value = '' // reset, so that the same file can be chosen again
  void uploadAndShowBatches(files)
}
// Accept drops anywhere on the page. Otherwise the browser would leave the page to open the file.
const onDragOver = (event: DragEvent) => {
  if (!event.dataTransfer?.types.includes('Files')) return
  event.preventDefault()
  isOver.value = true
}
const onDragLeave = (event: DragEvent) => (isOver.value = event.relatedTarget !== null)
const onFilesDropped = async (event: DragEvent) => {
  if (!event.dataTransfer?.types.includes('Files')) return
  event.preventDefault()
  isOver.value = false
  await uploadAndShowBatches(await readDroppedFiles(event.dataTransfer))
}
onMounted(() => {
  addEventListener('dragover', onDragOver)
  addEventListener('dragleave', onDragLeave)
  addEventListener('drop', onFilesDropped)
})
onUnmounted(() => {
  removeEventListener('dragover', onDragOver)
  removeEventListener('dragleave', onDragLeave)
  removeEventListener('drop', onFilesDropped)
})
</script>

<template>
  <section class="panel drop" :class="{ over: isOver }" aria-label="上传批量文件">
    <form
      v-if="uploadState.unknownFiles.length > 0"
      class="looks"
      aria-label="文件类型"
      @submit.prevent="confirmOrCancelUpload(true)"
    >
      <h2>请选择文件类型</h2>
      <p class="soft">无法根据文件名识别类型。选择后，仅数字不同的文件名将自动沿用。</p>
      <label v-for="file in uploadState.unknownFiles" :key="file.name" class="what">
        <span class="mono" translate="no">{{ file.name }}</span>
        <select v-model="file.begins" required>
          <option value="" disabled>请选择</option>
          <option v-for="one in kinds" :key="one.begins" :value="one.begins">
            {{ fileKindLabel(one) }}
          </option>
        </select>
      </label>
      <p class="acts">
        <el-button type="primary" native-type="submit">按此类型读取</el-button>
        <el-button @click="confirmOrCancelUpload(false)">取消登记</el-button>
      </p>
    </form>
    <div
      v-else-if="uploadState.previews.length > 0"
      class="looks"
      role="alertdialog"
      aria-label="核对后登记"
    >
      <h2>读取结果预览（尚未登记）</h2>
      <div v-for="l in uploadState.previews" :key="l.name">
        <p>
          <span class="mono" translate="no">{{ l.name }}</span>
          {{ formatCount(l.preview.read_as?.rows ?? 0) }} 行可登记<template
            v-if="l.preview.refused > 0"
            >，{{ formatCount(l.preview.refused) }} 行有误，将被退回</template
          >
        </p>
        <FileParsingSummary v-if="l.preview.read_as" :reading="l.preview.read_as" />
      </div>
      <p class="acts">
        <el-button type="primary" @click="confirmOrCancelUpload(true)"
          >确认与原文件相符并登记</el-button
        >
        <el-button @click="confirmOrCancelUpload(false)">取消登记</el-button>
      </p>
    </div>
    <div v-else-if="isUploading()" class="way" role="status">
      <p>
        正在上传 <b>{{ uploadState.name }}</b>
      </p>
      <progress :value="uploadState.sent" :max="uploadState.size || 1" aria-label="已上传" />
      <el-button @click="cancelUpload">停止上传</el-button>
    </div>
    <template v-else>
      <div>
        <h2>将批量文件拖至此处</h2>
        <p class="soft">文件中引用的合同、影像等原件请一并拖入。{{ LIMITS }}</p>
      </div>
      <input ref="input" type="file" multiple hidden data-test="files" @change="onFilesChosen" />
      <el-button type="primary" @click="input?.click()">选择文件</el-button>
    </template>
    <p v-if="uploadState.error" class="why" role="alert">{{ uploadState.error }}</p>
    <p v-if="uploadState.skippedMessage" class="soft" role="status">
      {{ uploadState.skippedMessage }}
    </p>
  </section>
</template>

<style scoped>
.what {
  display: block;
}
.what select {
  height: 32px;
  margin-left: 12px;
  padding: 0 8px;
  border: 1px solid var(--line-strong);
  border-radius: var(--radius);
  font: inherit;
}
.drop {
  display: flex;
  flex-wrap: wrap;
  gap: 12px 24px;
  align-items: center;
  justify-content: space-between;
  margin-bottom: var(--s4);
  padding: 20px 24px;
  border: 1px dashed var(--line-strong);
}
.over {
  border-color: var(--brand);
  background: var(--brand-soft);
}
.looks {
  flex: 1;
  min-width: 0;
}
.looks h2,
.looks p {
  margin-bottom: 8px;
}
.acts {
  display: flex;
  flex-wrap: wrap;
  gap: 8px;
}
.acts .el-button {
  margin: 0;
}
.way {
  display: flex;
  flex: 1;
  flex-wrap: wrap;
  gap: 12px 20px;
  align-items: center;
}
.way p {
  overflow-wrap: anywhere;
}
progress {
  flex: 1;
  min-width: 160px;
  height: 8px;
  accent-color: var(--brand);
}
.why {
  width: 100%;
  color: var(--bad);
}
</style>
