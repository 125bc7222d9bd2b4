<script setup lang="ts">
import { computed, inject, onUnmounted, reactive, ref, useId, watch, watchEffect } from 'vue'
import type { components } from '../../api/bank'
import FormField from '../../bank/ui/FormField.vue'
import { askedFields, type Values } from '../../bank/ui/types'
import { BLANKS_AT_END } from './paper-check'

/** Asks which payments a paper has deducted. Only a judge's own findings are preselected. */
const props = defineProps<{ question: components['schemas']['DeductionQuestion'] }>()
const id = useId()
const values = reactive<Values>({})
const fields = computed(() => askedFields(props.question.fields, values))

// An answer holds only for the payments that were shown.
watch(
  () => props.question.says,
  () => props.question.fields.forEach(({ key, known = '' }) => (values[key] = known)),
  { immediate: true },
)
const blanks = inject(BLANKS_AT_END, ref([]))
watchEffect(() => {
  blanks.value = fields.value.filter(({ key, optional }) => !optional && !values[key]?.trim())
})
onUnmounted(() => (blanks.value = []))
const answers = (): Values => ({
  ...props.question.with,
  ...Object.fromEntries(fields.value.map(({ key }) => [key, values[key] ?? ''])),
})
defineExpose({ answers })
</script>

<template>
  <div class="deduction" role="group" aria-label="还款是否已扣除">
    <p>{{ question.says }}</p>
    <FormField
      v-for="field in fields"
      :id="id + field.key"
      :key="field.key"
      v-model="values[field.key]!"
      :data-key="field.key"
      :field="field"
    />
  </div>
</template>

<style scoped>
.deduction {
  display: grid;
  gap: 8px;
  padding: 8px 10px;
  border-left: 3px solid var(--warn);
  background: var(--warn-soft);
}
</style>
