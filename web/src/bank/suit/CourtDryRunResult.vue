<script setup lang="ts">
import { computed } from 'vue'
import StatusBadge, { type Tone } from '../../common/StatusBadge.vue'
import { formatYuan } from '../../common/format'
import type { DryRunResponse } from './types'

/** Shows the court's response to a trial submission. Nothing has been filed. */
const props = defineProps<{ checked: DryRunResponse }>()
const verdict = computed((): { tone: Tone; word: string } => {
  const { result, errors = [] } = props.checked
  const hindered = errors.filter((e) => e.hinders === 'receipt').length
  if (hindered) return { tone: 'bad', word: `法院将不予收件：${hindered} 处须修改` }
  if (result === 'conflict') return { tone: 'bad', word: '法院在该编号下已收有另一份材料' }
  if (result === 'repeated') return { tone: 'wait', word: '法院已收到相同的材料' }
  if (result !== 'ready') return { tone: 'warn', word: '法院未返回结论，请重试' }
  return errors.length
    ? { tone: 'warn', word: `法院可以收件，立案前有 ${errors.length} 处须补正` }
    : { tone: 'ok', word: '法院可以收件' }
})
</script>

<template>
  <div aria-live="polite">
    <p>
      <StatusBadge :tone="verdict.tone">{{ verdict.word }}</StatusBadge>
      <span v-if="checked.fee?.amount" class="soft"
        >&emsp;受理费约 {{ formatYuan(checked.fee.amount) }} 元</span
      >
    </p>
    <ol v-if="checked.errors?.length">
      <li v-for="e in checked.errors" :key="e.pointer + e.code">
        {{ e.detail }}<span class="note">&emsp;{{ e.pointer || '整件申请' }}</span>
      </li>
    </ol>
    <p v-else class="note">预检仅检查材料形式，是否立案由法院审查。本次未提交任何材料。</p>
  </div>
</template>

<style scoped>
li {
  margin-top: 6px;
  font-size: 13px;
  overflow-wrap: anywhere;
}
</style>
