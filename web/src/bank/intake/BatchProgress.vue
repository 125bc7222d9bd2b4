<script setup lang="ts">
import { computed } from 'vue'
import { formatYuan } from '../../common/format'
import StatusBadge, { type Tone } from '../../common/StatusBadge.vue'
import {
  formatCount,
  isBatchInProgress,
  unrecordedRowCount,
  type ImportBatchDetail,
} from './labels'

/** The progress strip of a batch file, shown both during and after reading. */
const props = defineProps<{ batch: ImportBatchDetail }>()

const TONES: Record<string, Tone> = { waiting: 'wait', running: 'info', read: 'ok' }

/** The file's total number of rows, as far as it is known. */
const expected = computed(() => Math.max(props.batch.lines, props.batch.rows))
const steps = computed((): { name: string; n: number; says: string; tone: Tone }[] => {
  const b = props.batch
  const tone = TONES[b.state] ?? 'warn'
  const refused =
    unrecordedRowCount(b) > 0 ? `${formatCount(unrecordedRowCount(b))} 行退回` : '无退回'
  const before = b.repeated > 0 ? `，${formatCount(b.repeated)} 行此前已接收` : ''
  const published = b.accepted - b.unpublished
  const recorded = published > 0 ? '均已存证' : '无新增'
  return [
    { name: '读取', n: b.rows, says: b.charset ?? '', tone },
    {
      name: '逐行校验',
      n: b.accepted + b.repeated,
      says: refused + before,
      tone: tone === 'ok' && unrecordedRowCount(b) > 0 ? 'warn' : tone,
    },
    { name: '封存', n: b.accepted, says: '原值仅保存在本行', tone },
    {
      name: '写入账本',
      n: published,
      says: b.unpublished > 0 ? `其余 ${formatCount(b.unpublished)} 行正在存证` : recorded,
      tone: tone === 'ok' && b.unpublished > 0 ? 'info' : tone,
    },
  ]
})
/**
 * The badge that says whether the batch file agrees with its control totals (the declared row count
 * and sum). It reports a match only if the whole file was read, because the totals are checked
 * before any row is recorded.
 */
const controlTotalsBadge = computed((): { tone: Tone; word: string } => {
  const b = props.batch
  if (b.state !== 'read' || b.rows !== b.control?.rows) return { tone: 'wait', word: '未读取完毕' }
  return b.control.sum
    ? { tone: 'ok', word: '与文件一致' }
    : { tone: 'wait', word: '行数一致，金额未核对' }
})
</script>

<template>
  <div class="panel strip">
    <progress
      v-if="isBatchInProgress(batch)"
      :value="batch.rows"
      :max="expected || 1"
      aria-label="已读取的行"
    />
    <ol>
      <li v-for="s in steps" :key="s.name">
        <StatusBadge :tone="s.tone" plain>{{ s.name }}</StatusBadge>
        <b class="num">{{ formatCount(s.n) }}</b>
        <span class="note">{{ s.says }}</span>
      </li>
      <li v-if="batch.control" class="control">
        <span class="soft">控制总数</span>
        <b class="num">{{
          batch.control.sum
            ? formatYuan(batch.control.sum)
            : `${formatCount(batch.control.rows)} 行`
        }}</b>
        <StatusBadge :tone="controlTotalsBadge.tone" plain>{{
          controlTotalsBadge.word
        }}</StatusBadge>
      </li>
    </ol>
  </div>
</template>

<style scoped>
.strip {
  margin-bottom: var(--s4);
  overflow: hidden;
}
progress {
  display: block;
  width: 100%;
  height: 4px;
  appearance: none;
  border: 0;
  background: var(--wait-soft);
}
progress::-webkit-progress-bar {
  background: var(--wait-soft);
}
progress::-webkit-progress-value {
  background: var(--info);
}
progress::-moz-progress-bar {
  background: var(--info);
}
ol {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(170px, 1fr));
}
li {
  display: flex;
  flex-direction: column;
  align-items: flex-start;
  padding: 12px 18px;
  box-shadow: -1px 0 var(--line);
}
li b {
  font-size: 20px;
  line-height: 1.4;
}
.control {
  background: var(--sunk);
}
</style>
