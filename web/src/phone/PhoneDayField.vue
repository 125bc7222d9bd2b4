<script setup lang="ts">
import { ref, useId } from 'vue'
import { useTypedDay } from '../common/typed-day'

/**
 * The date field of the borrower's and the defendant's pages. The browser's own field only lends
 * its calendar, because it turns a typed month 13 into 12.
 */
const props = defineProps<{
  label: string
  earliest?: string
  latest?: string
  required?: boolean
}>()
const model = defineModel<string>()
const input = ref<HTMLInputElement>()
const { text, day, refusal, type, finish } = useTypedDay(model, props, () => input.value)
const id = useId()
const valueOf = (event: Event) => (event.target as HTMLInputElement).value
</script>

<template>
  <div class="day-field">
    <label :for="id">{{ label }}</label>
    <div class="box">
      <input
        :id="id"
        ref="input"
        :value="text"
        inputmode="numeric"
        autocomplete="off"
        placeholder="如 20260105"
        :required="required"
        :aria-invalid="!!refusal"
        :aria-describedby="refusal ? `${id}-refusal` : undefined"
        @input="type(valueOf($event))"
        @blur="finish"
      />
      <input
        type="date"
        :value="day"
        :min="earliest"
        :max="latest"
        tabindex="-1"
        aria-hidden="true"
        @change="text = valueOf($event)"
      />
    </div>
    <p v-if="refusal" :id="`${id}-refusal`" role="alert">{{ refusal }}</p>
  </div>
</template>

<style scoped>
label {
  display: block;
  margin-bottom: 4px;
  color: var(--ink-2);
  font-size: var(--note);
}
.box {
  position: relative;
}
input {
  width: 100%;
  min-width: 0;
  height: var(--target);
  padding: 0 48px 0 12px;
  border: 1px solid var(--line-strong);
  border-radius: 6px;
  background: var(--paper);
  color: var(--ink);
  font: 400 var(--body) var(--sans);
}
input[aria-invalid='true'] {
  border-color: var(--bad);
}
/* A drawn calendar leaf, over which the browser's field lies unseen. */
.box::before {
  content: '';
  position: absolute;
  top: calc(50% - 10px);
  right: 14px;
  box-sizing: border-box;
  width: 20px;
  height: 20px;
  border: 2px solid var(--brand);
  border-top-width: 6px;
  border-radius: 3px;
}
input[type='date'] {
  position: absolute;
  top: 0;
  right: 0;
  width: 48px;
  padding: 0;
  opacity: 0;
}
input::-webkit-calendar-picker-indicator {
  position: absolute;
  width: 100%;
  height: 100%;
  margin: 0;
  cursor: pointer;
}
p {
  margin: 4px 0 0;
  color: var(--bad);
  font-size: var(--note);
}
</style>
