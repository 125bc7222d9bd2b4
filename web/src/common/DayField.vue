<script setup lang="ts">
// Element Plus takes the first day of the week from Day.js, whose default is Sunday.
import 'dayjs/locale/zh-cn'
import zhCn from 'element-plus/es/locale/lang/zh-cn'
import { nextTick, ref } from 'vue'

/**
 * This date field shows a Chinese calendar, whatever the language of the browser. The calendar
 * opens on a click or a key press but not on focus, so that the user can tab past the field.
 */
const props = defineProps<{ id?: string; label?: string; latest?: string; placeholder?: string }>()
const day = defineModel<string | number>()
const picker = ref<{ handleClose: () => void }>()
const isAfterLatestDate = (date: Date) =>
  !!props.latest && date > new Date(`${props.latest}T23:59:59`)
/**
 * Element Plus accepts typed text only when the field loses the focus. This handler accepts a
 * complete date at once, so that the form's button is enabled before the user clicks it. The
 * calendar then closes, because it may cover that button.
 */
const acceptTypedDate = (event: Event) => {
  const text = (event.target as HTMLInputElement).value
  const date = new Date(`${text}T12:00:00`)
  const exists = /^\d{4}-\d\d-\d\d$/.test(text) && date.getDate() === Number(text.slice(8))
  if (!exists || isAfterLatestDate(date)) return
  day.value = text
  void nextTick(() => picker.value?.handleClose())
}
/** Gives the calendar dialog an accessible name, which Element Plus omits. */
const setCalendarAriaLabel = () =>
  requestAnimationFrame(() => {
    for (const box of document.querySelectorAll('.el-picker__popper'))
      box.setAttribute('aria-label', '日历')
  })
</script>

<template>
  <div class="day-field" @input="acceptTypedDate">
    <el-config-provider :locale="zhCn">
      <el-date-picker
        :id="id"
        ref="picker"
        v-model="day"
        value-format="YYYY-MM-DD"
        :placeholder="placeholder ?? '年-月-日'"
        placement="top-start"
        :aria-label="label"
        :automatic-dropdown="false"
        :disabled-date="isAfterLatestDate"
        @focus="setCalendarAriaLabel"
        @visible-change="setCalendarAriaLabel"
      />
    </el-config-provider>
  </div>
</template>

<style scoped>
.day-field :deep(.el-date-editor) {
  width: 100%;
}
</style>
