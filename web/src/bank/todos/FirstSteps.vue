<script setup lang="ts">
import { ref } from 'vue'
import { getDataOrThrow } from '../../common/client'
import { useLoad } from '../../common/use-load'
import { bank } from '../api-client'

/** Leads a new bank through its first steps, and says where its backups lie. */
const LINKS: Record<string, { to: string; name: string }> = {
  settings: { to: '/settings', name: '打开设置' },
  hotline: { to: '/settings', name: '打开设置' },
  import: { to: '/suits/import', name: '打开导入' },
}
const POLL_S = 10

const loaded = useLoad(() => getDataOrThrow(bank.GET('/api/first-steps')))
const { data } = loaded
loaded.startPolling(POLL_S, () => !!data.value?.steps.length)

const isBackingUp = ref(false)
const failure = ref('')
const makeBackup = async () => {
  isBackingUp.value = true
  failure.value = ''
  try {
    await getDataOrThrow(bank.POST('/api/backup'))
    await loaded.reload()
  } catch (refused) {
    failure.value = (refused as Error).message
  } finally {
    isBackingUp.value = false
  }
}
const minuteOf = (time: string) => time.slice(0, 16).replace('T', ' ')
</script>

<template>
  <section v-if="data?.steps.length" class="panel" aria-label="开始使用">
    <h2 class="band">开始使用</h2>
    <ul>
      <li v-for="step in data.steps" :key="step.key">
        <b>{{ step.title }}</b>
        <span class="soft"
          >{{ step.says }} <code v-if="step.folder">{{ step.folder }}</code></span
        >
        <RouterLink v-if="LINKS[step.key]" :to="LINKS[step.key]!.to">{{
          LINKS[step.key]!.name
        }}</RouterLink>
      </li>
    </ul>
  </section>
  <p v-if="data?.backup" class="note backup no-print">
    最近备份：{{ minuteOf(data.backup.made_at) }}。备份目录为服务器的
    <code>{{ data.backup.folder }}</code>。{{
      data.backup.is_on_data_disk
        ? '它与数据在同一块磁盘上，磁盘损坏时会一同丢失：请运维人员定期把整个目录复制到别处。'
        : ''
    }}
    <button
      v-if="data.may_back_up"
      type="button"
      class="link"
      :disabled="isBackingUp"
      @click="makeBackup"
    >
      {{ isBackingUp ? '备份中' : '立即备份' }}
    </button>
  </p>
  <p v-if="failure" class="failure" role="alert">备份失败：{{ failure }}</p>
</template>

<style scoped>
li {
  display: grid;
  grid-template-columns: 140px minmax(0, 1fr) auto;
  gap: 12px;
  align-items: baseline;
  padding: 10px 16px;
  overflow-wrap: anywhere;
}
li + li {
  border-top: 1px solid var(--line);
}
.backup {
  padding: 0 4px;
  overflow-wrap: anywhere;
}
.failure {
  color: var(--bad);
}
@media (max-width: 700px) {
  li {
    grid-template-columns: minmax(0, 1fr);
    gap: 2px;
  }
}
</style>
