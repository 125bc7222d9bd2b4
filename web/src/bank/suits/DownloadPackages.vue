<script setup lang="ts">
import { computed } from 'vue'
import { describeRefusals } from '../../common/refusals'
import { FILING_PACKAGE, downloadPackages, packaging, type PackageKind } from './packages'

/** The button 下载立案材料, or that of another kind, with its progress and refusals. */
const props = withDefaults(
  defineProps<{
    references: string[]
    isPrimary?: boolean
    kind?: PackageKind
    nameOf?: (reference: string) => string
  }>(),
  { kind: () => FILING_PACKAGE, nameOf: (reference: string) => reference },
)
const emit = defineEmits<{ downloaded: [] }>()

const LIMITS_MB = [5, 10, 20, 50]
const NO_LIMIT_MB = 256
const total = computed(() => packaging.references.length)
const done = computed(() => packaging.packed + packaging.refused.length)
const isOwn = computed(
  () =>
    packaging.name === props.kind.name && packaging.references.join() === props.references.join(),
)
const refusals = computed(() =>
  total.value > 1
    ? describeRefusals(
        packaging.refused.map(({ reference, why }) => ({
          reference: props.nameOf(reference),
          why,
        })),
        '未下载',
      )
    : packaging.refused.map(({ why }) => why),
)
const download = async () => {
  await downloadPackages([...props.references], props.kind)
  if (packaging.packed) emit('downloaded')
}
</script>

<template>
  <div class="packages">
    <el-button
      :type="isPrimary ? 'primary' : undefined"
      :loading="packaging.isRunning"
      @click="download"
      >{{ kind.button }}</el-button
    >
    <select
      v-if="kind.name === FILING_PACKAGE.name"
      v-model="packaging.fileMb"
      aria-label="单个文件的上限"
      :disabled="packaging.isRunning"
    >
      <option :value="0">单个文件：默认上限</option>
      <option v-for="mb in LIMITS_MB" :key="mb" :value="mb">单个文件：{{ mb }} MB 以内</option>
      <option :value="NO_LIMIT_MB">单个文件：不拆分</option>
    </select>
    <template v-if="packaging.isRunning && total > 1">
      <progress :value="done" :max="total" aria-label="已打包的件数" />
      <span role="status"
        >正在打包：<b class="num">{{ done }} / {{ total }}</b> 件</span
      >
    </template>
    <span v-else-if="isOwn && total > 1" role="status"
      >已下载 {{ packaging.packed }} 件<template v-if="packaging.packed < total"
        >，{{ total - packaging.packed }} 件未下载</template
      ></span
    >
    <div v-if="isOwn && packaging.refused.length" role="alert" tabindex="0" class="refused urgent">
      <p v-for="line in refusals" :key="line">{{ line }}</p>
    </div>
  </div>
</template>

<style scoped>
.packages {
  display: contents;
}
select {
  height: 32px;
  padding: 0 4px;
  font: inherit;
  color: inherit;
  background: var(--paper);
  border: var(--el-border);
  border-radius: var(--el-border-radius-base);
}
progress {
  width: 120px;
  height: 8px;
  accent-color: var(--brand);
}
.refused {
  order: 1;
  flex: 1 0 100%;
  max-height: 200px;
  overflow: auto;
  font-size: var(--t-table);
}
</style>
