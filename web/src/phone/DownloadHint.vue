<script setup lang="ts">
import { ref } from 'vue'
import type { StartedDownload } from './file-download'

/** Says where a saved file is, and offers its URL in case the web view cannot save files. */
defineProps<{ saving: StartedDownload }>()
const field = ref<HTMLInputElement>()
const copied = ref('')

/** Copies the URL with execCommand, because an app's web view may block navigator.clipboard. */
const copyDownloadUrl = () => {
  field.value?.select()
  field.value?.setSelectionRange(0, field.value.value.length)
  copied.value = document.execCommand('copy') ? '地址已复制。' : '请长按上面的地址，全选后复制。'
}
</script>

<template>
  <div class="saving no-print">
    <p v-if="!saving.isBlockedByWeChat" role="status">
      请在手机的下载内容里找“{{ saving.name }}”。
    </p>
    <details :open="saving.isBlockedByWeChat">
      <summary>{{ saving.isBlockedByWeChat ? '微信里不能保存文件' : '没有保存下来？' }}</summary>
      <p>请复制下面的地址，打开手机的浏览器，粘贴到地址栏。</p>
      <input ref="field" :value="saving.url" aria-label="下载地址" readonly />
      <button type="button" class="button quiet" @click="copyDownloadUrl">复制下载地址</button>
      <p aria-live="polite">{{ copied }}</p>
      <p v-if="saving.validMinutes" class="small">
        地址
        {{ saving.validMinutes }} 分钟内有效，退出后失效。拿到地址的人都能下载，请不要发给别人。
      </p>
    </details>
  </div>
</template>

<style scoped>
.saving {
  padding: 10px 12px;
  border-radius: 6px;
  background: var(--brand-soft);
  word-break: break-word;
}
summary {
  padding: 0.7rem 0;
  color: var(--brand);
}
input {
  width: 100%;
  min-height: var(--target);
  margin: 8px 0;
  padding: 0 8px;
  border: 1px solid var(--line-strong);
  border-radius: 6px;
  font: inherit;
}
</style>
