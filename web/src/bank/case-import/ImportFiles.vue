<script setup lang="ts">
import { onMounted, onUnmounted, ref } from 'vue'
import { readDroppedFiles } from '../intake/file-selection'
import { IMPORTS } from './types'

/** The uploaded files. More can be dropped anywhere on the page, and replace those of their name. */
defineProps<{ files: string[] }>()
const emit = defineEmits<{ add: [files: File[]]; remove: [path: string] }>()
const FILES_SHOWN = 12
const input = ref<HTMLInputElement>()
const isOver = ref(false)

const addFiles = (added: File[]) => {
  const wanted = added.filter(({ name }) => !/^(\.|~\$)/.test(name))
  if (wanted.length) emit('add', wanted)
}
const onChosen = () => {
  addFiles([...(input.value?.files ?? [])])
  input.value!.value = '' // so that a corrected file can be chosen again
}
const onDrag = (event: DragEvent) => {
  if (!event.dataTransfer?.types.includes('Files')) return
  event.preventDefault()
  isOver.value = event.type === 'dragover'
  if (event.type === 'drop') void readDroppedFiles(event.dataTransfer).then(addFiles)
}
const EVENTS = ['dragover', 'dragleave', 'drop'] as const
onMounted(() => EVENTS.forEach((name) => addEventListener(name, onDrag)))
onUnmounted(() => EVENTS.forEach((name) => removeEventListener(name, onDrag)))
</script>

<template>
  <section class="panel drop" :class="{ over: isOver }" aria-label="上传文件">
    <ul v-if="files.length" class="what files">
      <li v-for="(file, i) in files.slice(0, FILES_SHOWN)" :key="i">
        <span translate="no">{{ file }}</span>
        <button type="button" class="link" @click="emit('remove', file)">移除</button>
      </li>
      <li v-if="files.length > FILES_SHOWN">等 {{ files.length }} 个文件</li>
    </ul>
    <div v-else class="what">
      <h2>将表格和扫描件拖至此处</h2>
      <p class="soft">
        本行现有的 Excel 或 CSV 表格即可，列名不限。没有现成表格的，可下载<a
          :href="`${IMPORTS}/template?kind=loans`"
          download
          >贷款模板</a
        >或<a :href="`${IMPORTS}/template?kind=cases`" download>案件模板</a>。
      </p>
      <p class="note">
        扫描件的文件名或文件夹须有合同编号或证件号码，可压缩为 ZIP，也可以日后单独上传。每次合计至多
        100 MB。
      </p>
    </div>
    <input ref="input" type="file" multiple hidden @change="onChosen" />
    <el-button :type="files.length ? undefined : 'primary'" @click="input?.click()">{{
      files.length ? '添加或替换文件' : '选择文件'
    }}</el-button>
  </section>
</template>

<style scoped>
.drop {
  display: flex;
  flex-wrap: wrap;
  gap: 12px 24px;
  align-items: center;
  padding: 16px;
  border: 1px dashed var(--line-strong);
}
.over {
  border-color: var(--brand);
  background: var(--brand-soft);
}
.what {
  flex: 1 1 280px;
  min-width: 0;
}
.files {
  display: flex;
  flex-wrap: wrap;
  gap: 4px 24px;
  overflow-wrap: anywhere;
}
.files button {
  margin-left: 8px;
}
</style>
