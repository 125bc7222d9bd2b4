<script setup lang="ts">
import { computed, reactive } from 'vue'
import EmptyState from '../../common/EmptyState.vue'
import { useLoad } from '../../common/use-load'
import {
  defendantDocumentUrl,
  queueDocumentForwarding,
  loadDefendants,
  type CaseKey,
} from './defendant-actions'
import ActionFormPanel from '../ui/ActionFormPanel.vue'

/**
 * Lists the defendants' documents that await forwarding. The clerk chooses which go to the
 * plaintiff, and which also go to the co-defendants.
 */
const props = defineProps<{ courtCase: CaseKey }>()
const emit = defineEmits<{ close: [] }>()
const { data, error } = useLoad(() =>
  loadDefendants({
    organisation: props.courtCase.organisation,
    reference: props.courtCase.reference,
  }),
)
const withheld = reactive<Record<string, boolean>>({})
const shared = reactive<Record<string, boolean>>({})
const rows = computed(() =>
  (data.value?.parties ?? [])
    .filter((defendant) => !defendant.is_closed)
    .flatMap((defendant) =>
      defendant.papers
        .filter((paper) => paper.forward_by)
        .map((paper) => {
          const key = `${defendant.place}-${paper.number}`
          return { key, defendant, paper, isShared: shared[key] ?? !!paper.sharing?.is_shared }
        }),
    ),
)
const chosen = computed(() => rows.value.filter((row) => !withheld[row.key]))
const hasOthers = computed(() => (data.value?.parties.length ?? 0) > 1)
const forwardSelectedDocuments = () => {
  queueDocumentForwarding(
    data.value!,
    chosen.value.map(({ defendant, paper, isShared }) => ({
      place: defendant.place,
      paper: paper.number,
      is_shared: isShared,
    })),
  )
  emit('close')
}
</script>

<template>
  <ActionFormPanel
    name="转送材料"
    :title="`转送${data?.case_number ?? '本案'}的被告材料`"
    :says="`转送后被告不能撤回。${hasOthers ? '含有身份证件、住址或电话的材料，请勿发送其他被告。' : ''}`"
    @send="forwardSelectedDocuments"
  >
    <EmptyState v-if="error" kind="error" title="被告材料加载失败" :says="error" />
    <EmptyState v-else-if="!data" kind="loading" />
    <p v-else-if="!rows.length">暂无待转送的材料。</p>
    <table v-else class="grid" aria-label="待转送的材料">
      <thead>
        <tr>
          <th scope="col">材料</th>
          <th scope="col">转送原告</th>
          <th v-if="hasOthers" scope="col">发送其他被告</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="{ key, defendant, paper, isShared } in rows" :key="key">
          <td>
            <a
              :href="defendantDocumentUrl(courtCase, defendant, paper.number)"
              target="_blank"
              rel="noopener"
              >{{ paper.label }}</a
            >
            <p class="note">{{ defendant.label }}</p>
          </td>
          <td>
            <input
              type="checkbox"
              :aria-label="`转送原告：${defendant.label}的${paper.label}`"
              :checked="!withheld[key]"
              @change="withheld[key] = !withheld[key]"
            />
          </td>
          <td v-if="paper.sharing">
            <input
              v-if="paper.sharing.is_allowed"
              type="checkbox"
              :aria-label="`发送其他被告：${defendant.label}的${paper.label}`"
              :checked="isShared && !withheld[key]"
              :disabled="withheld[key]"
              @change="shared[key] = !isShared"
            />
            <span class="note">{{ paper.sharing.note }}</span>
          </td>
        </tr>
      </tbody>
    </table>
    <template #send>
      <el-button type="primary" native-type="submit" :disabled="!chosen.length"
        >转送 {{ chosen.length }} 份材料</el-button
      >
      <el-button @click="$emit('close')">取消</el-button>
    </template>
  </ActionFormPanel>
</template>

<style scoped src="../cases/case-tables.css"></style>
<style scoped>
table {
  margin: 12px 0;
}
th {
  white-space: nowrap;
}
input {
  margin-right: 6px;
}
</style>
