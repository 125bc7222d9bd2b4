<script setup lang="ts">
import { computed, ref } from 'vue'
import DoubtfulScanRow from './DoubtfulScanRow.vue'
import type { DoubtfulScan, ScanChoice } from './types'

/** The scans whose names do not tell what they are. Those of one name share a row and a choice. */
const props = defineProps<{
  scans: DoubtfulScan[]
  chosen: ScanChoice[]
  draft: string
  isFixed: boolean
}>()
const emit = defineEmits<{ change: []; assign: [choices: ScanChoice[]] }>()
const NAMES_AT_ONCE = 20
const choices = ref(new Map(props.chosen.map((choice) => [choice.name, choice])))
const isChanged = ref(false)
const namesShown = ref(NAMES_AT_ONCE)
const opened = ref(new Set<string>())

const usedIn = (scans: DoubtfulScan[]) => scans.filter(({ cause }) => !cause).length
/** A reviewer must see what was assigned, so that comes first. */
const groups = computed(() => {
  const byName = new Map<string, DoubtfulScan[]>()
  for (const scan of props.scans)
    byName.set(scan.common_name, [...(byName.get(scan.common_name) ?? []), scan])
  return [...byName].sort(([, a], [, b]) => Number(!usedIn(a)) - Number(!usedIn(b)))
})
const AS_NAMED = '按文件名'
/** The folders whose own names alone are in doubt, with the number of their files. */
const folders = computed(() => {
  const counts = new Map<string, number>()
  for (const { folder } of props.scans)
    if (folder) counts.set(folder, 1 + (counts.get(folder) ?? 0))
  return [...counts]
})
const choose = (choice: ScanChoice) => {
  choices.value.set(choice.name, choice)
  isChanged.value = true
  emit('change')
}
const acceptFolder = (name: string, event: Event) =>
  choose({ name, paper: (event.target as HTMLInputElement).checked ? AS_NAMED : '' })
const toggle = (name: string) => opened.value.delete(name) || opened.value.add(name)
</script>

<template>
  <div class="remarks" role="group" aria-label="须人工指定的扫描件">
    <h3 class="soon">
      {{ scans.length }} 份扫描件的文件名不能说明其用途，已指定 {{ usedIn(scans) }} 份
    </h3>
    <p class="soft">请选择各是什么材料，未选择的不导入。证据将送达被告，内部材料请选“不导入”。</p>
    <label v-for="[folder, count] in folders" :key="folder">
      <input
        type="checkbox"
        :checked="choices.get(folder)?.paper === AS_NAMED"
        :disabled="isFixed"
        @change="acceptFolder(folder, $event)"
      />
      “<span translate="no">{{ folder.slice(0, -1) }}</span
      >”中是起诉材料，其中 {{ count }} 份按各自的文件名采用
    </label>
    <template v-for="[name, files] in groups.slice(0, namesShown)" :key="name">
      <DoubtfulScanRow
        :name="files.length > 1 ? name : files[0]!.name"
        :scans="files"
        :choices="choices"
        :draft="draft"
        :is-fixed="isFixed"
        @choose="choose"
      >
        <button v-if="files.length > 1" type="button" class="link" @click="toggle(name)">
          {{ opened.has(name) ? '收起' : `逐份查看这 ${files.length} 份` }}
        </button>
      </DoubtfulScanRow>
      <DoubtfulScanRow
        v-for="file in opened.has(name) ? files : []"
        :key="file.index"
        class="member"
        :name="file.name"
        :scans="[file]"
        :choices="choices"
        :draft="draft"
        :is-fixed="isFixed"
        @choose="choose"
      />
    </template>
    <p v-if="groups.length > namesShown">
      <button type="button" class="link" @click="namesShown += NAMES_AT_ONCE">显示更多</button>
    </p>
    <p v-if="isChanged" class="apply">
      <el-button type="primary" @click="emit('assign', [...choices.values()])"
        >按所选重新预览</el-button
      >
    </p>
  </div>
</template>

<style scoped>
.member {
  margin-left: 32px;
}
.apply {
  position: sticky;
  bottom: 0;
  padding: 8px 0;
  background: var(--paper);
}
</style>
