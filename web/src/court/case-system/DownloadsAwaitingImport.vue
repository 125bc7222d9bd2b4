<script setup lang="ts">
import { computed, ref } from 'vue'
import { getDataOrThrow } from '../../common/client'
import { longDateTime } from '../../common/format'
import StatusBadge from '../../common/StatusBadge.vue'
import {
  zipDownloadUrl,
  formatFileSize,
  useOneRequestAtATime,
  type CaseFilesDownload,
} from './case-files'
import { court } from '../client'

/**
 * Lists the downloads of case files that the clerk has not yet marked as imported into the case
 * management system. The server lists a download only once the browser begins to fetch it, so the
 * parent passes the newest download in the prop `started`.
 */
const props = defineProps<{ downloads: CaseFilesDownload[]; started?: CaseFilesDownload }>()
const emit = defineEmits<{ confirmed: [] }>()
const shown = computed(() =>
  props.started && !props.downloads.some(({ id }) => id === props.started?.id)
    ? [props.started, ...props.downloads]
    : props.downloads,
)
const confirmingId = ref('')
const outcome = ref('')
const { isBusy, refusal, run } = useOneRequestAtATime()
const markDownloadAsImported = ({ id }: CaseFilesDownload) =>
  run(async () => {
    const { files, moved } = await getDataOrThrow(
      court.POST('/api/downloads/{id}/imported', { params: { path: { id } } }),
    )
    const rest = moved ? `；${moved} 件案件已不在本院，未作标记` : ''
    outcome.value = `${files} 份材料已标记为已导入${rest}`
    confirmingId.value = ''
    emit('confirmed')
  })
</script>

<template>
  <ul v-if="shown.length" class="no-print" aria-label="待确认导入的卷宗">
    <li v-for="one in shown" :key="one.id">
      <div>
        <a :href="zipDownloadUrl(one)" :download="one.name" title="再次下载">{{ one.name }}</a>
        <p class="soft">
          {{ longDateTime(one.at) }} 下载，{{ one.cases }} 件案件，{{ one.files }} 份材料，{{
            formatFileSize(one.size)
          }}
        </p>
      </div>
      <div v-if="confirmingId === one.id">
        <span v-if="one.cases > 1">包含全部 {{ one.cases }} 件案件，</span>
        <span>确认后不能撤销。</span>
        <el-button type="primary" :loading="isBusy" @click="markDownloadAsImported(one)"
          >确认已导入 {{ one.files }} 份</el-button
        >
        <el-button @click="confirmingId = ''">取消</el-button>
      </div>
      <el-button v-else @click="confirmingId = one.id">已导入</el-button>
    </li>
  </ul>
  <p v-if="refusal" role="alert">
    <StatusBadge tone="bad">{{ refusal }}</StatusBadge>
  </p>
  <p v-else-if="outcome && !started" role="status">
    <StatusBadge tone="ok">{{ outcome }}</StatusBadge>
  </p>
</template>

<style scoped>
li {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  justify-content: space-between;
  gap: 8px;
  border-top: 1px solid var(--line);
  overflow-wrap: anywhere;
}
li,
p[role] {
  padding: 10px 18px;
}
.mark {
  white-space: normal;
}
</style>
