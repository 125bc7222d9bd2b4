<script setup lang="ts">
import { computed, onMounted, ref } from 'vue'
import { getDataOrThrow } from '../common/client'
import { longDate, monthDay, formatYuan } from '../common/format'
import { useLoad } from '../common/use-load'
import { session } from '../common/session'
import { phone } from './client'
import LoadingOrError from './LoadingOrError.vue'

/** Shows every step of the claim's calculation, in a dialog over the page. */
const props = defineProps<{ reference: string }>()
const emit = defineEmits<{ close: [] }>()
const params = { path: { reference: props.reference } }
const { data, error, reload } = useLoad(() =>
  getDataOrThrow(phone.GET('/phone/api/suits/{reference}/steps', { params })),
)
const sheet = ref<HTMLDialogElement>()
/** Safari below 15.4 has no <dialog>, so there it is shown as a plain element above the page. */
const lacksDialogElement = !('HTMLDialogElement' in window)
onMounted(() => (lacksDialogElement ? sheet.value?.focus() : sheet.value?.showModal()))
const closeDialog = () => (lacksDialogElement ? emit('close') : sheet.value?.close())

const NAMES: [kind: string, name: string][] = [
  ['principal', '没还的本金'],
  ['books', '银行账上没还的利息'],
  ['interest', '到期前的利息'],
  ['penalty', '到期后的利息（罚息）'],
  ['compound', '利息的利息（复利）'],
  ['cost', '追讨欠款的费用'],
  ['payment', '您还的钱'],
]
const groups = computed(() => {
  const steps = data.value?.steps ?? []
  const known = NAMES.map(([kind, name]) => ({ name, steps: steps.filter((s) => s.kind === kind) }))
  const others = steps.filter((s) => !NAMES.some(([kind]) => kind === s.kind))
  return [...known, { name: '其他', steps: others }].filter((g) => g.steps.length)
})
/** Formats a date, without the year if it is the current year. */
const formatShortDate = (iso: string): string =>
  iso.slice(0, 4) === session.value?.today.slice(0, 4) ? monthDay(iso) : longDate(iso)
const formatDateRange = (step: { from: string | null; until: string | null }): string =>
  step.from
    ? formatShortDate(step.from) + (step.until ? `到${formatShortDate(step.until)}` : '')
    : ''
</script>

<template>
  <dialog
    ref="sheet"
    v-bind="lacksDialogElement ? { open: true, role: 'dialog', tabindex: -1, class: 'plain' } : {}"
    aria-labelledby="steps"
    @close="emit('close')"
  >
    <div class="bar">
      <h2 id="steps">计算过程</h2>
      <button type="button" @click="closeDialog">关闭</button>
    </div>
    <LoadingOrError v-if="!data" :error="error" @again="reload" />
    <section v-for="g in groups" :key="g.name">
      <h3>{{ g.name }}</h3>
      <ul>
        <li v-for="(s, i) in g.steps" :key="i">
          <span
            >{{ formatDateRange(s) }}<i v-if="s.until" class="num">，{{ s.days }} 天</i></span
          ><b class="num">{{ formatYuan(s.amount) }}</b>
          <p v-if="s.formula" class="small">{{ s.formula }}</p>
        </li>
      </ul>
    </section>
    <p v-if="data" class="small">起止两天都算在内。每一步四舍五入到分。</p>
  </dialog>
</template>

<style scoped>
dialog {
  width: 100%;
  max-width: 560px;
  max-height: 86vh;
  margin: auto auto 0;
  padding: 0 16px 20px;
  border: 0;
  border-radius: 12px 12px 0 0;
  color: var(--ink);
}
dialog::backdrop {
  background: rgb(23 33 43 / 0.6);
}
.plain {
  display: block;
  position: fixed;
  right: 0;
  bottom: 0;
  left: 0;
  z-index: 10;
  overflow-y: auto;
  background: var(--paper);
  box-shadow: 0 0 0 100vh rgb(23 33 43 / 0.6);
}
.bar {
  position: sticky;
  top: 0;
  display: flex;
  align-items: center;
  justify-content: space-between;
  border-bottom: 1px solid var(--line);
  background: var(--paper);
}
.bar h2 {
  font-size: var(--lead);
}
.bar button {
  min-height: var(--target);
  padding: 0 8px;
  border: 0;
  background: none;
  color: var(--brand);
  font: inherit;
}
h3 {
  padding: 12px 0 2px;
  font-size: var(--body);
}
li {
  display: grid;
  grid-template-columns: 1fr auto;
  gap: 0 10px;
  padding: 5px 0;
}
li p {
  grid-column: 1 / -1;
}
li b {
  font-weight: 500;
}
li i {
  font-style: normal;
}
section + p {
  margin-top: 12px;
}
@media print {
  dialog {
    margin: 0;
    max-width: none;
    max-height: none;
  }
  .bar button {
    display: none;
  }
}
</style>
