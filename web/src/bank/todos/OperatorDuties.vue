<script setup lang="ts">
import { computed, ref } from 'vue'
import type { components } from '../../api/bank'
import { getDataOrThrow } from '../../common/client'
import { bank } from '../api-client'

/** The operator's duties in one line, with the backup's two actions. */
const props = defineProps<{ page: components['schemas']['FirstSteps'] }>()
const emit = defineEmits<{ changed: [] }>()

const isOpen = ref(false)
const isBackingUp = ref(false)
const isDownloading = ref(false)
const failure = ref('')
const advised = computed(() => props.page.duties.filter((duty) => duty.advice))
const hasAlarms = computed(() => props.page.duties.some((duty) => duty.key === 'alarms'))
/** The server notes a download when it ends, and only then drops these duties. */
const awaitsDownload = (key: string) => isDownloading.value && ['backup', 'copy'].includes(key)
const minuteOf = (time: string) => time.slice(0, 16).replace('T', ' ')

const makeBackup = async () => {
  isBackingUp.value = true
  failure.value = ''
  try {
    await getDataOrThrow(bank.POST('/api/backup'))
  } catch (refused) {
    failure.value = (refused as Error).message
    isOpen.value = true
  } finally {
    isBackingUp.value = false
    emit('changed')
  }
}

/**
 * The copy should have today's work, but an older backup is still better than none. The browser
 * saves the file itself, because it may be too large for a page's memory.
 */
const download = async () => {
  await makeBackup()
  if (failure.value && !props.page.backup) return
  Object.assign(document.createElement('a'), { href: '/api/backup/file', download: '' }).click()
  isDownloading.value = true
}
</script>

<template>
  <section
    v-if="page.duties.length || page.backup"
    class="duties no-print"
    :class="{ panel: page.duties.length }"
    aria-label="运维事项"
  >
    <p class="line">
      <span v-if="page.duties.length">
        <span v-for="duty in page.duties" :key="duty.key" :class="`is-${duty.tone}`"
          >{{
            awaitsDownload(duty.key) ? '已开始下载备份，完成后此提示自动消失' : duty.says
          }}。</span
        >
      </span>
      <span v-else-if="page.backup" class="soft"
        >最近备份：{{ minuteOf(page.backup.made_at) }}</span
      >
      <RouterLink v-if="hasAlarms" to="/alarms">查看告警</RouterLink>
      <button
        v-if="advised.length"
        type="button"
        class="link"
        :aria-expanded="isOpen"
        @click="isOpen = !isOpen"
      >
        查看办法
      </button>
      <span v-if="isBackingUp" class="soft" role="status">备份中</span>
      <template v-else-if="page.may_back_up">
        <button type="button" class="link" @click="makeBackup">立即备份</button>
        <button type="button" class="link" @click="download">下载备份</button>
      </template>
    </p>
    <template v-if="isOpen">
      <p v-if="failure" class="is-bad" role="alert">{{ failure }}</p>
      <p v-for="duty in advised" :key="duty.key" class="soft">{{ duty.advice }}</p>
      <p v-if="advised.length && page.backup?.copy_made_at" class="soft">
        上次下载的是 {{ minuteOf(page.backup.copy_made_at) }} 的备份。
      </p>
    </template>
  </section>
</template>

<style scoped>
.duties {
  display: grid;
  gap: 4px;
  padding: 0 4px;
  overflow-wrap: anywhere;
}
.duties.panel {
  padding: 8px 16px;
}
p {
  margin: 0;
}
.line {
  display: flex;
  flex-wrap: wrap;
  gap: 2px 12px;
  align-items: baseline;
}
.is-warn {
  color: var(--warn);
}
.is-bad {
  color: var(--bad);
}
</style>
