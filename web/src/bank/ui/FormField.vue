<script setup lang="ts">
import { computed, ref } from 'vue'
import DayField from '../../common/DayField.vue'
import { formatYuan } from '../../common/format'
import { choiceLabel } from './choice-labels'
import type { Field } from './types'

/**
 * Renders one form field. Up to four options are shown as radio buttons, and more as a drop-down.
 * `isRefused` highlights the field when the form's error message names it. The slot `input` replaces
 * the control, and `aside` follows it.
 */
const props = defineProps<{ field: Field; id: string; isRefused?: boolean }>()
const value = defineModel<string>({ required: true })
/** Emits the chosen files. The model value holds only their names. */
const emit = defineEmits<{ files: [list: File[]] }>()
const FEW = 4
const isFew = computed(
  () => props.field.kind === 'choice' && (props.field.choices?.length ?? 0) <= FEW,
)
const isOver = ref(false)
const onFilesChosen = (files?: FileList | null) => {
  isOver.value = false
  if (!files?.length) return
  value.value = [...files].map((file) => file.name).join('、')
  emit('files', [...files])
}
</script>

<template>
  <div
    class="field"
    :class="{ refused: isRefused }"
    :role="isFew ? 'radiogroup' : undefined"
    :aria-labelledby="isFew ? `${id}-label` : undefined"
  >
    <component :is="isFew ? 'span' : 'label'" :id="`${id}-label`" :for="isFew ? undefined : id"
      >{{ field.label }}<span v-if="field.optional" class="note nowrap">&ensp;选填</span></component
    >
    <div class="in">
      <slot v-if="$slots.input" name="input" />
      <span v-else-if="isFew" class="few">
        <label v-for="choice in field.choices" :key="choice"
          ><input v-model="value" type="radio" :name="id" :value="choice" />{{
            choiceLabel(choice)
          }}</label
        >
      </span>
      <el-select
        v-else-if="field.kind === 'choice'"
        :id="id"
        v-model="value"
        filterable
        placeholder="请选择"
        :aria-label="field.label"
      >
        <el-option
          v-for="choice in field.choices"
          :key="choice"
          :value="choice"
          :label="choiceLabel(choice)"
        />
      </el-select>
      <label
        v-else-if="field.kind === 'file'"
        class="drop"
        :class="{ over: isOver, has: value }"
        @dragover.prevent="isOver = true"
        @dragleave="isOver = false"
        @drop.prevent="onFilesChosen($event.dataTransfer?.files)"
      >
        <input
          :id="id"
          type="file"
          multiple
          :accept="field.accept ?? '.pdf,.jpg,.jpeg,.png'"
          @change="onFilesChosen(($event.target as HTMLInputElement).files)"
        />
        <span>{{ value || '拖入文件，或点击选择' }}</span>
      </label>
      <DayField
        v-else-if="field.kind === 'date'"
        :id="id"
        v-model="value"
        class="date"
        :label="field.label"
      />
      <input
        v-else-if="field.kind === 'money'"
        :id="id"
        v-model="value"
        class="plain num"
        inputmode="decimal"
        :aria-invalid="isRefused"
      />
      <el-input
        v-else
        :id="id"
        v-model="value"
        :type="field.kind === 'long' ? 'textarea' : (field.kind ?? 'text')"
        :autosize="{ minRows: 2, maxRows: 12 }"
        :aria-invalid="isRefused"
      />
      <button
        v-for="offer in field.offers"
        :key="offer.name"
        type="button"
        class="link offer"
        @click="value = offer.value"
      >
        {{ offer.name }} {{ formatYuan(offer.value) }}
      </button>
      <span v-if="$slots.aside" class="aside"><slot name="aside" /></span>
      <p v-if="field.hint" class="note">{{ field.hint }}</p>
    </div>
  </div>
</template>

<style scoped>
.field {
  display: grid;
  grid-template-columns: 104px minmax(0, 1fr);
  gap: 2px 12px;
  font-size: var(--t-table);
}
.field > :first-child {
  padding-top: 6px;
  color: var(--ink-2);
}
.refused {
  --el-border-color: var(--bad);
  --line-strong: var(--bad);
}
.refused > :first-child {
  color: var(--bad);
}
.in {
  max-width: 560px;
}
.few {
  display: flex;
  flex-wrap: wrap;
  gap: 4px 18px;
  padding-top: 6px;
}
.few input {
  width: 15px;
  height: 15px;
  margin: 0 6px 0 0;
  accent-color: var(--brand);
  vertical-align: -2px;
}
.few + .aside > :deep(*) {
  margin-left: 0;
}
.aside > :deep(*) {
  margin-left: 10px;
}
.offer {
  margin-left: 12px;
}
.date {
  display: inline-block;
  max-width: 180px;
}
.plain {
  height: 32px;
  width: 180px;
  padding: 0 11px;
  border: 1px solid var(--line-strong);
  border-radius: var(--radius);
  background: var(--paper);
  color: var(--ink);
  font: inherit;
  font-variant-numeric: tabular-nums;
}
.drop {
  display: flex;
  align-items: center;
  min-height: 44px;
  padding: 6px 14px;
  border: 1px dashed var(--line-strong);
  border-radius: var(--radius);
  background: var(--paper);
  color: var(--brand);
  cursor: pointer;
}
.drop:hover,
.over {
  background: var(--brand-soft);
}
.has {
  border-style: solid;
  color: var(--ink);
}
.drop:focus-within {
  outline: 3px solid #e0a100;
}
.drop input {
  position: absolute;
  width: 1px;
  height: 1px;
  opacity: 0;
}
@container (max-width: 440px) {
  .field {
    grid-template-columns: minmax(0, 1fr);
  }
}
</style>
