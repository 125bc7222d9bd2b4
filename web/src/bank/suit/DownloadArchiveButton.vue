<script setup lang="ts">
import { ref } from 'vue'
import { downloadResponseAsFile } from '../../common/client'

const props = defineProps<{ reference: string }>()
const isBusy = ref(false)
const refusal = ref('')
const downloadSuitArchive = async () => {
  isBusy.value = true
  refusal.value = ''
  await downloadResponseAsFile(
    `/api/suits/${props.reference}/archive`,
    {},
    `案件材料-${props.reference}.zip`,
  ).catch((refused: Error) => (refusal.value = refused.message))
  isBusy.value = false
}
</script>

<template>
  <span v-if="refusal" class="urgent" role="alert">{{ refusal }}</span>
  <button type="button" class="link" :disabled="isBusy" @click="downloadSuitArchive">
    {{ isBusy ? '正在打包' : '下载全部材料' }}
  </button>
</template>
