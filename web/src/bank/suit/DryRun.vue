<script setup lang="ts">
import { computed } from 'vue'
import Mark, { type Tone } from '../../common/Mark.vue'
import { yuan } from '../../common/format'
import type { Checked } from './types'

/** What the court would say of these papers. Nothing was filed. */
const props = defineProps<{ checked: Checked }>()
const verdict = computed((): { tone: Tone; word: string } => {
  const { result, errors = [] } = props.checked
  const hindered = errors.filter((e) => e.hinders === 'receipt').length
  if (hindered) return { tone: 'bad', word: `法院不会收件：${hindered} 处要改` }
  if (result === 'conflict') return { tone: 'bad', word: '法院在这个编号下收有另一份' }
  if (result === 'repeated') return { tone: 'wait', word: '法院收过同样的一份' }
  if (result !== 'ready') return { tone: 'warn', word: '法院没有给出结论，请再试' }
  return errors.length
    ? { tone: 'warn', word: `法院可以收件，立案前有 ${errors.length} 处要补正` }
    : { tone: 'ok', word: '法院可以收件' }
})
</script>

<template>
  <div aria-live="polite">
    <p>
      <Mark :tone="verdict.tone">{{ verdict.word }}</Mark>
      <span v-if="checked.fee?.amount" class="soft"
        >&emsp;受理费约 {{ yuan(checked.fee.amount) }} 元</span
      >
    </p>
    <ol v-if="checked.errors?.length">
      <li v-for="e in checked.errors" :key="e.pointer + e.code">
        {{ e.detail }}<span class="note">&emsp;{{ e.pointer || '整件' }}</span>
      </li>
    </ol>
    <p v-else class="note">试算只查材料的形式，是否立案由法院审查。什么也没有提交。</p>
  </div>
</template>

<style scoped>
li {
  margin-top: 6px;
  font-size: 13px;
  overflow-wrap: anywhere;
}
</style>
