<script setup lang="ts">
import { computed } from 'vue'
import Mark from '../../common/Mark.vue'
import type { Finding } from './types'

/** What stops the suit or has to be confirmed: reason, effect, remedy. Over some a person may go
 * on, with a reason that the reviewer sees. What was put right by itself stands quietly below. */
const props = defineProps<{ findings: Finding[]; canDecide: boolean }>()
const decisions = defineModel<Record<string, string>>({ required: true })

const open = computed(() => [
  ...props.findings.filter((finding) => finding.grade === 'stop'),
  ...props.findings.filter((finding) => finding.grade === 'notice'),
])
const fixed = computed(() => [
  ...new Set(props.findings.filter((f) => f.grade === 'fixed').map((f) => f.reason)),
])
/** One reason holds for all rows of its code, and is asked at the last of them. */
const asksReason = (finding: Finding) =>
  props.canDecide &&
  finding.can_decide &&
  finding === open.value.filter((f) => f.grade === 'stop' && f.code === finding.code).at(-1)
</script>

<template>
  <ul class="findings">
    <li v-for="(finding, i) in open" :key="i">
      <Mark :tone="finding.grade === 'stop' ? 'bad' : 'warn'">{{ finding.level }}</Mark>
      <div>
        <p>
          <b>{{ finding.reason }}</b><span v-if="finding.effect" class="soft"
            >&emsp;{{ finding.effect }}</span
          >
        </p>
        <p v-if="finding.records?.length" class="note">存证编号 {{ finding.records.join('、') }}</p>
        <p v-if="finding.decision">起草人的理由：{{ finding.decision }}</p>
        <p v-else-if="finding.remedy" class="soft">{{ finding.remedy }}</p>
        <el-input
          v-if="asksReason(finding)"
          v-model="decisions[finding.code]"
          maxlength="130"
          :aria-label="`继续的理由：${finding.reason}`"
          placeholder="核对过、仍要起诉的，在这里写明理由，复核人会看到"
        />
      </div>
    </li>
    <li v-if="fixed.length" class="note">
      <span>不用处理</span><span>{{ fixed.join('；') }}。</span>
    </li>
  </ul>
</template>

<style scoped>
.findings {
  display: grid;
  gap: 12px;
}
li {
  display: grid;
  grid-template-columns: 62px minmax(0, 1fr);
  place-items: start;
  column-gap: 6px;
  font-size: 13px;
}
li > div {
  width: 100%;
}
b {
  font-weight: 600;
}
.el-input {
  margin-top: 6px;
  max-width: 560px;
}
</style>
