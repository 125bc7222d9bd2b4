<script setup lang="ts">
import { computed } from 'vue'
import FormField from '../../bank/ui/FormField.vue'
import type { Field } from '../../bank/ui/types'
import StatusBadge from '../StatusBadge.vue'
import InterestPeriodRows from './InterestPeriodRows.vue'
import type { PaperForm } from './paper-check'

/** One field, with what the paper says about it. `doubt` is set while its value needs a reason. */
const props = defineProps<{
  id: string
  field: Field
  reading?: PaperForm['fields'][string]
  doubt?: PaperForm['reasons'][number]
  isRefused: boolean
  ledgerRate?: string
}>()
const value = defineModel<string>({ required: true })
const reason = defineModel<string>('reason')
const REASON_MAX = 200
const isPeriods = computed(() => props.field.key === 'periods')
/** Only a paper that names no days may leave them empty. */
const isDays = computed(() => props.field.key === 'days')
const isUnread = computed(
  () => props.reading?.state === 'empty' && (!props.reading.is_folded || !props.field.optional),
)
const isProposedZero = computed(() => props.field.known === '0.00' && value.value === '0.00')
const isFromPaper = computed(() => ['read', 'silent'].includes(props.reading?.state ?? ''))
/** A value from the paper needs no advice on typing it, unless the ledger supplies its rate. */
const needsNoHint = computed(
  () => isFromPaper.value && value.value && !(props.field.key === 'runs' && props.ledgerRate),
)
/** Whether these may stay empty depends on the other answers, so they are never marked 选填. */
const mayBeDemanded = computed(() => ['periods', 'days', 'runs_until'].includes(props.field.key))
const shownField = computed(() => ({
  ...props.field,
  optional: props.field.optional && !isFromPaper.value && !mayBeDemanded.value,
  hint: isPeriods.value || needsNoHint.value ? undefined : props.field.hint,
}))
</script>

<template>
  <div :class="{ wide: isPeriods, short: isDays }">
    <FormField :id="id" v-model="value" :field="shownField" :is-refused="isRefused">
      <template v-if="isPeriods" #input
        ><InterestPeriodRows v-model="value" :ledger-rate="ledgerRate"
      /></template>
      <template v-if="!doubt" #aside>
        <span v-if="isUnread && !value && field.optional && !isDays" class="note">未读出</span>
        <StatusBadge v-else-if="isUnread && !value" tone="warn" plain>{{
          field.kind === 'money' ? '未读出，文书没有的填 0' : '未读出，请对照文书'
        }}</StatusBadge>
        <span v-else-if="isUnread && isProposedZero" class="note">文书中未见此项金额</span>
        <span v-else-if="reading?.state === 'silent'" class="note">文书未写明</span>
      </template>
    </FormField>
    <label v-if="doubt" class="doubt" :data-key="doubt.key">
      <span>{{ doubt.says }}仍按所填内容登记的，请说明理由：</span>
      <el-input v-model="reason" :maxlength="REASON_MAX" :aria-label="`${doubt.label}的理由`" />
    </label>
  </div>
</template>

<style scoped>
.doubt {
  display: grid;
  gap: 4px;
  margin: 6px 0 0 116px;
  padding: 6px 10px 8px;
  border-left: 3px solid var(--bad);
  background: var(--bad-soft);
  overflow-wrap: anywhere;
}
.short .field :deep(.el-input) {
  width: 180px;
}
.wide .field {
  grid-template-columns: minmax(0, 1fr);
}
.wide .doubt {
  margin-left: 0;
}
.field :deep(.in) {
  max-width: none;
}
</style>
