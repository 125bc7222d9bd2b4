<script setup lang="ts">
import { computed } from 'vue'
import type { components } from '../../api/bank'
import { formatYuan } from '../../common/format'

/** Shows how the file was interpreted (sheet, header row, units, totals), for the user to check. */
const props = defineProps<{ reading: components['schemas']['BatchReading'] }>()
const units = computed(() => [...new Set(props.reading.sums.map((s) => s.unit ?? '元'))])
</script>

<template>
  <section
    v-if="reading.header_line || reading.sums.length > 0 || reading.skipped?.length"
    class="panel"
    aria-label="文件读取结果"
  >
    <dl>
      <div v-if="reading.sheet">
        <dt>工作表</dt>
        <dd>{{ reading.sheet }}</dd>
      </div>
      <div v-if="reading.header_line">
        <dt>表头位置</dt>
        <dd>第 {{ reading.header_line }} 行</dd>
      </div>
      <div v-if="reading.sums.length > 0">
        <dt>文件金额单位</dt>
        <dd :class="{ other: units.some((u) => u !== '元') }">{{ units.join('、') }}</dd>
      </div>
      <div v-if="reading.passed_over.length > 0">
        <dt>未读取的列</dt>
        <dd>{{ reading.passed_over.join('、') }}</dd>
      </div>
      <div v-for="s in reading.sums" :key="s.column">
        <dt>{{ s.column }}合计（元）</dt>
        <dd class="num">{{ formatYuan(s.sum) }}</dd>
      </div>
    </dl>
    <p v-for="part in reading.skipped" :key="part.says" class="skipped" translate="no">
      {{ part.says }}。
    </p>
  </section>
</template>

<style scoped>
section {
  margin-bottom: var(--s4);
  padding: 12px 20px;
}
dl {
  display: flex;
  flex-wrap: wrap;
  gap: 8px 28px;
}
dt {
  color: var(--ink-2);
  font-size: var(--t-note);
}
dd {
  overflow-wrap: anywhere;
}
.skipped {
  margin-top: 8px;
  color: var(--bad);
}
.other {
  font-weight: 600;
}
</style>
