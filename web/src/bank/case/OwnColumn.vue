<script setup lang="ts">
import { nextTick, ref, useId } from 'vue'
import { getDataOrThrow } from '../../common/client'
import { keepInput } from '../../common/unsaved-input'
import { bank } from '../api-client'
import { sendAction } from '../ui/send-action'
import { submitOnEnter } from './submit-on-enter'
import { useCase } from './use-case'

/** The value of one of the bank's own columns, edited where it stands. Without one, it adds one. */
const props = defineProps<{ field?: { name: string; says: string; memo?: number } }>()
const theCase = useCase()
const id = useId()
const [label, text, refusal] = [ref(''), ref(''), ref('')]
const [isOpen, isBusy] = [ref(false), ref(false)]
const root = ref<HTMLElement>()
/** The value that the user has seen. A refusal shows him a colleague's newer one. */
const seen = ref<number>()
keepInput(`column ${props.field?.name ?? ''}`, { isOpen, label, text, seen })

/** The other cases' headings are offered, so that the export has one column for each. */
const knownLabels = ref<string[]>([])
const loadKnownLabels = async () => {
  const listed = await getDataOrThrow(bank.GET('/api/memos/labels')).catch(() => undefined)
  const own = theCase.timeline?.summary.loan.map(({ name }) => name)
  knownLabels.value = listed?.labels.filter((name) => !own?.includes(name)) ?? []
}

const toggle = async () => {
  isOpen.value = !isOpen.value
  label.value = refusal.value = ''
  text.value = props.field?.says ?? ''
  seen.value = props.field?.memo
  if (isOpen.value && !props.field) void loadKnownLabels()
  await nextTick()
  const first = root.value?.querySelector<HTMLElement>('input, textarea, button')
  first?.focus()
  if (first instanceof HTMLTextAreaElement) first.select()
}
const save = async () => {
  if (isBusy.value) return
  const { reference, id: loan } = theCase.page
  const memo = String(refusal.value ? props.field?.memo : seen.value)
  const action = { key: props.field ? 'edit' : 'add_column', name: '保存' }
  isBusy.value = true
  try {
    await sendAction(`/api/suits/${reference || loan}/memos`, action, {
      text: text.value,
      ...(props.field ? { memo } : { label: label.value }),
    })
    await theCase.reloadTimeline()
    await toggle()
  } catch (refused) {
    refusal.value = (refused as Error).message
  }
  isBusy.value = false
}
</script>

<template>
  <div ref="root">
    <form
      v-if="isOpen"
      :aria-label="field ? `修改${field.name}` : '添加一项'"
      @submit.prevent="save"
      @keydown.esc.stop="toggle"
    >
      <template v-if="!field">
        <el-input v-model="label" :list="id" aria-label="名称" placeholder="名称，如：执行法官" />
        <datalist :id="id">
          <option v-for="name in knownLabels" :key="name" :value="name" />
        </datalist>
      </template>
      <el-input
        v-model="text"
        type="textarea"
        resize="none"
        :autosize="{ minRows: 1, maxRows: 8 }"
        :aria-label="field?.name ?? '内容'"
        placeholder="内容"
        @keydown.enter.exact="submitOnEnter"
      />
      <p v-if="field && field.memo !== seen && !isBusy" class="soon">现为：{{ field.says }}</p>
      <p v-if="refusal" class="urgent" role="alert">{{ refusal }}</p>
      <p>
        <el-button size="small" native-type="submit" :loading="isBusy">保存</el-button>
        <el-button size="small" text @click="toggle">取消</el-button>
      </p>
    </form>
    <button
      v-else-if="field"
      type="button"
      class="value"
      :title="`修改${field.name}`"
      :aria-label="`修改${field.name}：${field.says}`"
      @click="toggle"
    >
      {{ field.says }}
    </button>
    <button v-else type="button" class="link no-print" @click="toggle">添加一项</button>
  </div>
</template>

<style scoped>
form {
  display: grid;
  gap: 4px;
  text-align: left;
}
.value {
  padding: 0;
  border: 0;
  background: none;
  font: inherit;
  text-align: right;
  text-decoration: underline dotted var(--line-strong);
  text-underline-offset: 4px;
  cursor: pointer;
}
.value:hover {
  color: var(--brand);
}
</style>
