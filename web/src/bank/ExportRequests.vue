<script setup lang="ts">
import { ref } from 'vue'
import { downloadResponseAsFile } from '../common/client'
import WorklistPage from './WorklistPage.vue'
import { loadSession } from './load-session'

const isBusy = ref(false)
const failure = ref<{ number: string; why: string }>()
const downloadExport = async (number: string, reload: () => unknown) => {
  isBusy.value = true
  failure.value = undefined
  await downloadResponseAsFile(`/api/exports/${number}/file`, {}, `导出-${number}.zip`).catch(
    (refusal: Error) => (failure.value = { number, why: refusal.message }),
  )
  await reload()
  isBusy.value = false
}
</script>

<template>
  <WorklistPage source="/api/exports" name="导出申请" @answer="loadSession">
    <template #actions="{ item, reload }">
      <p v-if="item.has_file">
        <el-button type="primary" :loading="isBusy" @click="downloadExport(item.key, reload)"
          >下载文件</el-button
        >
        <span v-if="isBusy" class="note" role="status"> 正在生成文件，请勿离开本页。</span>
      </p>
      <p v-if="failure?.number === item.key" class="refusal" role="alert">{{ failure.why }}</p>
    </template>
  </WorklistPage>
</template>

<style scoped>
p {
  margin-bottom: 12px;
}
.refusal {
  color: var(--bad);
}
</style>
