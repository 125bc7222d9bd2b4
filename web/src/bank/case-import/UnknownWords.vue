<script setup lang="ts">
import TypedValue from './TypedValue.vue'
import type { Survey } from './types'

/** The words, officers, sub-branches and courts that the program does not know, each once. */
type Field = Survey['words'][number]
const props = defineProps<{ words: Field[]; isFixed: boolean }>()
const emit = defineEmits<{ change: [words: Field[]] }>()

/** A meaning may be the empty text, so the drop-down's values are places in its options. */
const placeOf = (field: Field, means?: string) =>
  field.options.findIndex(({ value }) => value === means)
const typedOf = (field: Field, means?: string) => (placeOf(field, means) < 0 ? (means ?? '') : '')
const chosenIn = (field: Field, event: Event) =>
  field.options[Number((event.target as HTMLSelectElement).value)]?.value
const setMeaning = (field: Field, word: string, means?: string) => {
  const words = field.words.map((one) => (one.word === word ? { ...one, means } : one))
  emit(
    'change',
    props.words.map((other) => (other === field ? { ...field, words } : other)),
  )
}
</script>

<template>
  <section class="panel import-part" aria-label="表中的用语">
    <div class="bar">
      <h2>表中的用语和名称</h2>
      <span v-if="!isFixed" class="note">请选择各写法指什么。</span>
    </div>
    <table class="sheet rows">
      <thead>
        <tr>
          <th class="field">列</th>
          <th class="word">表中写作</th>
          <th>导入为</th>
        </tr>
      </thead>
      <tbody v-for="field in words" :key="field.field">
        <tr v-for="one in field.words" :key="one.word">
          <th scope="row">{{ field.label }}</th>
          <td>
            <span translate="no">{{ one.word }}</span> <span class="note">{{ one.n }} 处</span>
          </td>
          <td v-if="isFixed">
            {{ field.options[placeOf(field, one.means)]?.label ?? one.means ?? '未选择' }}
          </td>
          <td v-else>
            <select
              :value="placeOf(field, one.means)"
              :aria-label="`“${one.word}”导入为`"
              @change="setMeaning(field, one.word, chosenIn(field, $event))"
            >
              <option :value="-1">{{ typedOf(field, one.means) ? '另行填写' : '未选择' }}</option>
              <option v-for="(option, i) in field.options" :key="i" :value="i">
                {{ option.label }}
              </option>
            </select>
            <span v-if="field.needs_choice && one.means === undefined" class="note soon">
              未选择的，所在的行不能导入
            </span>
            <TypedValue
              v-if="field.example !== undefined"
              :value="typedOf(field, one.means)"
              :label="`“${one.word}”的全称`"
              :example="field.example"
              @finish="setMeaning(field, one.word, $event || undefined)"
            />
          </td>
        </tr>
      </tbody>
    </table>
  </section>
</template>

<style scoped>
thead .field {
  width: 19%;
}
thead .word {
  width: 29%;
}
select {
  width: 200px;
}
</style>
