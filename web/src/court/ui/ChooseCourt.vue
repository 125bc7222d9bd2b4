<script setup lang="ts">
import { digitShortcuts, useKeyboardShortcuts } from '../../common/keyboard'
import type { FilingReviewData } from '../filings/filing-review'

/** Lets the user choose another court. The number keys select among the first ten. */
const props = defineProps<{ courts: FilingReviewData['courts'] }>()
const code = defineModel<string>({ required: true })
useKeyboardShortcuts(
  digitShortcuts((place) => (code.value = props.courts[place]?.code ?? code.value)),
)
</script>

<template>
  <el-radio-group v-model="code" class="courts" aria-label="受移送法院">
    <el-radio v-for="(c, i) in courts" :key="c.code" :value="c.code"
      ><kbd v-if="i < 10">{{ (i + 1) % 10 }}</kbd
      >{{ c.name }}</el-radio
    >
  </el-radio-group>
</template>

<style scoped>
.courts {
  display: grid;
  grid-template-columns: 1fr 1fr;
  margin: 6px 0 10px;
}
.courts .el-radio kbd {
  margin: 0 6px 0 0;
}
@media (max-width: 700px) {
  .courts {
    grid-template-columns: 1fr;
  }
}
</style>
