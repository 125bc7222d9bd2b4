<script setup lang="ts">
// Element Plus takes the first day of the week from Day.js, whose default is Sunday.
import 'dayjs/locale/zh-cn'
import dayjs from 'dayjs'
import zhCn from 'element-plus/es/locale/lang/zh-cn'
import { ref, useId, watchEffect } from 'vue'
import { describeForbiddenDay, useTypedDay } from './typed-day'

/**
 * The date field of the staff's pages. Element Plus only draws its calendar, which is Chinese
 * whatever the browser's language, because its own field turns a typed 31 November into 1 December.
 * The calendar opens on a click or a key press but not on focus, so that the user can tab past.
 */
const props = defineProps<{ id?: string; label?: string; latest?: string; placeholder?: string }>()
const model = defineModel<string | number>()
const field = ref<{ input?: HTMLInputElement }>()
const input = () => field.value?.input
const { text, day, refusal, type, finish } = useTypedDay(model, props, input)
const ownId = useId()

const box = ref<HTMLElement>()
const calendar = ref<HTMLElement>()
const isOpen = ref(false)
/** The calendar marks a day also while the user only turns to another month or year. */
const marked = ref('')
const isForbidden = (date: Date) => !!describeForbiddenDay(dayjs(date).format('YYYY-MM-DD'), props)
const open = () => {
  marked.value = day.value
  isOpen.value = true
}
const close = () => {
  isOpen.value = false
  input()?.focus()
}
const enterCalendar = () => {
  open()
  requestAnimationFrame(() =>
    calendar.value?.querySelector<HTMLElement>('td[tabindex="0"]')?.focus(),
  )
}
const takeMarkedDay = (event: Event) => {
  if (!(event.target as Element).closest('.el-date-table td:not(.disabled)')) return
  text.value = marked.value
  close()
}
/** Escape closes the form only if it has no calendar to close. */
const escape = (event: Event) => {
  if (!isOpen.value) return
  event.stopPropagation()
  event.preventDefault()
  close()
}
/** The calendar may cover the button that the user wants next. */
const typeWithoutCalendar = (typed: string) => {
  isOpen.value = false
  type(typed)
}
const closeIfOutside = ({ target }: Event) => {
  if (target !== input() && !calendar.value?.contains(target as Node)) isOpen.value = false
}
watchEffect((onCleanup) => {
  for (const name of isOpen.value ? ['pointerdown', 'focusin'] : []) {
    addEventListener(name, closeIfOutside, true)
    onCleanup(() => removeEventListener(name, closeIfOutside, true))
  }
})
</script>

<template>
  <div class="day-field" :class="{ refused: refusal }">
    <div ref="box">
      <el-input
        :id="id"
        ref="field"
        :model-value="text"
        :placeholder="placeholder ?? '年-月-日'"
        container-role="combobox"
        aria-haspopup="dialog"
        :aria-expanded="isOpen"
        :aria-controls="isOpen ? `${ownId}-calendar` : undefined"
        :aria-label="label"
        :aria-invalid="!!refusal"
        :aria-describedby="refusal ? `${ownId}-refusal` : undefined"
        @update:model-value="typeWithoutCalendar"
        @blur="finish"
        @click="open"
        @keydown.enter.prevent="isOpen ? close() : open()"
        @keydown.down.prevent="enterCalendar"
        @keydown.esc="escape"
      />
    </div>
    <el-popover
      virtual-triggering
      :virtual-ref="box"
      :visible="isOpen"
      :persistent="false"
      placement="top-start"
      width="auto"
      :popper-style="{ padding: 0 }"
      role="group"
      transition="none"
    >
      <div
        :id="`${ownId}-calendar`"
        ref="calendar"
        role="dialog"
        aria-label="日历"
        @click="takeMarkedDay"
        @keydown.enter.space="takeMarkedDay"
        @keydown.esc="escape"
      >
        <el-config-provider :locale="zhCn">
          <el-date-picker-panel
            v-model="marked"
            value-format="YYYY-MM-DD"
            :border="false"
            :disabled-date="isForbidden"
          />
        </el-config-provider>
      </div>
    </el-popover>
    <p v-if="refusal" :id="`${ownId}-refusal`" role="alert">{{ refusal }}</p>
  </div>
</template>

<style scoped>
.refused .el-input {
  --el-input-border-color: var(--bad);
  --el-input-hover-border-color: var(--bad);
  --el-input-focus-border-color: var(--bad);
}
[role='dialog'] :deep(th) {
  text-align: center;
}
p {
  margin: 2px 0 0;
  color: var(--bad);
  font-size: var(--t-note);
  white-space: normal;
}
</style>
