<script setup lang="ts">
import { choiceLabel } from '../../bank/ui/choice-labels'
import type { Field, Values } from '../../bank/ui/types'
import { longDate } from '../format'
import { describeInterestPeriod, parseInterestPeriods } from './interest-periods'

/** The filled fields of a form as a short list, for a paper that has exactly their text. */
const props = defineProps<{ fields: Field[]; values: Values }>()
const describe = ({ key, kind }: Field) => {
  const text = props.values[key] ?? ''
  if (key === 'periods') return parseInterestPeriods(text).map(describeInterestPeriod).join('\n')
  if (kind === 'choice') return choiceLabel(text)
  return kind === 'money' ? `${text} 元` : kind === 'date' ? longDate(text) : text
}
</script>

<template>
  <dl class="pairs">
    <template v-for="field in fields.filter(({ key }) => values[key])" :key="field.key">
      <dt>{{ field.label }}</dt>
      <dd>{{ describe(field) }}</dd>
    </template>
  </dl>
</template>

<style scoped>
.pairs {
  grid-template-columns: fit-content(45%) minmax(0, 1fr);
  gap: 2px 16px;
}
.pairs dt {
  white-space: normal;
}
.pairs dd {
  white-space: pre-line;
}
</style>
