<script setup lang="ts">
import { watch } from 'vue'
import { taken } from '../../common/client'
import { useLoad } from '../../common/load'
import { bank } from '../client'
import { keyOfRow, type DayRow } from '../days/types'

/** The bank's rights as they would be if the suit were withdrawn today. */
const props = defineProps<{ reference: string }>()
const emit = defineEmits<{ shown: [] }>()
const { data, error } = useLoad(() =>
  taken(bank.GET('/api/suits/{id}/days/withdrawn', { params: { path: { id: props.reference } } })),
)
watch(data, () => emit('shown'))
const isPast = (row: DayRow) => row.state === 'doubtful' || row.state === 'over'
</script>

<template>
  <section aria-label="假如今天撤诉">
    <h3>假如今天撤诉</h3>
    <p v-if="error" class="urgent" role="alert">期限没有取到：{{ error }}</p>
    <p v-else-if="data?.stop" class="urgent">{{ data.stop }}</p>
    <template v-else-if="data">
      <p
        v-for="row in data.rows"
        :key="keyOfRow(row)"
        :class="{ urgent: isPast(row) || row.level === 'red' }"
      >
        {{ row.says }}{{ isPast(row) ? `。这一天已经过了：${row.loss}` : '' }}
      </p>
      <p v-if="data.says" class="urgent">{{ data.says }}</p>
      <p v-else-if="!data.rows.length" class="soft">撤诉以后，这笔贷款没有要守的期限。</p>
    </template>
    <p v-else class="soft">正在算撤诉以后的期限。</p>
  </section>
</template>

<style scoped>
section {
  display: grid;
  gap: 4px;
  font-size: var(--t-table);
}
h3 {
  font-size: var(--t-body);
}
</style>
