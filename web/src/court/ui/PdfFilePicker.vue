<script setup lang="ts">
import { ref } from 'vue'

/**
 * A file picker for a court document. Its v-model receives the file only if it is a PDF within the
 * size limit. If the prop `takesPictures` is set, images are allowed too, and only the server
 * checks the file type. With the model `reason`, the user can say why a paper that the server doubts
 * is the right one.
 */
const props = withDefaults(
  defineProps<{
    documentName: string
    takesPictures?: boolean
    /** Whether the server doubts the file. It is undefined if the form has not asked. */
    isDoubted?: boolean
  }>(),
  { isDoubted: undefined },
)
const file = defineModel<File>()
const reason = defineModel<string>('reason')
const isExplaining = ref(!!reason.value)
const MB_MAX = 20
const name = ref(file.value?.name ?? '未选择文件')
const errorMessage = ref('')

const validatePickedFile = async (event: Event) => {
  const picked = (event.target as HTMLInputElement).files?.[0]
  file.value = undefined
  name.value = picked?.name ?? '未选择文件'
  errorMessage.value = ''
  if (reason.value) reason.value = ''
  if (!picked) return
  if (!props.takesPictures && (await picked.slice(0, 5).text()) !== '%PDF-')
    errorMessage.value = `所选文件不是 PDF。请将${props.documentName}另存为 PDF 后重新选择。`
  else if (picked.size > MB_MAX * 1024 * 1024)
    errorMessage.value = `${props.documentName}超过 ${MB_MAX} MB。请降低扫描分辨率后重新选择。`
  else file.value = picked
}
</script>

<template>
  <label class="file"
    ><input
      class="sr"
      type="file"
      :accept="`application/pdf,.pdf${takesPictures ? ',.jpg,.jpeg,.png' : ''}`"
      @change="validatePickedFile"
    /><span class="pick"
      >选择{{ documentName }}（PDF{{ takesPictures ? '、JPEG 或 PNG' : '' }}）</span
    >{{ name }}</label
  >
  <p v-if="errorMessage" class="why" role="alert">{{ errorMessage }}</p>
  <template v-if="file && reason !== undefined">
    <label v-if="isDoubted || isExplaining" class="reason"
      >采用该文书的理由（当事人可见）<el-input v-model="reason" maxlength="200"
    /></label>
    <p v-else-if="isDoubted === undefined" class="reason">
      <button type="button" class="plainlink" @click="isExplaining = true">
        系统提示须填写理由的，在此填写
      </button>
    </p>
  </template>
</template>

<style scoped>
.file {
  display: flex;
  align-items: center;
  gap: 12px;
  margin: 10px 0;
}
.pick {
  padding: 5px 14px;
  border: 1px solid var(--line-strong);
  border-radius: var(--radius);
  cursor: pointer;
}
.sr:focus-visible + .pick {
  outline: 3px solid #e0a100;
}
.reason {
  display: grid;
  justify-items: start;
  gap: 4px;
  margin-bottom: 10px;
}
.why {
  color: var(--bad);
  margin-bottom: 10px;
}
</style>
