<script setup lang="ts">
import { computed, nextTick, ref, shallowRef } from 'vue'
import ManualEditDiff from '../ui/ManualEditDiff.vue'
import {
  findAmountsNotInDocuments,
  formatEditAuthorAndTime,
  type SuitEditHandler,
} from './edit-helpers'
import type { DrafterTextSection, SuitDocuments } from './types'
import { keepInput } from '../../common/unsaved-input'

/**
 * Edits the sentences that the drafter adds to the court documents. They follow the generated text
 * and never replace it, because each new draft regenerates the amounts and dates.
 */
const props = defineProps<{
  parts: DrafterTextSection[]
  papers: SuitDocuments
  run: SuitEditHandler
}>()

const open = ref('')
const text = ref('')
const why = ref('')
const refusal = ref('')
const isBusy = ref(false)
const strange = computed(() => findAmountsNotInDocuments(text.value, props.papers))
const panel = ref<HTMLElement>()
/**
 * The save action that the server offered when the form was opened. It is not updated on a reload,
 * because it identifies the version of the text that this edit replaces.
 */
const saveAction = shallowRef<DrafterTextSection['acts'][number]>()
keepInput('custom text', { open, text, why, saveAction })

const startEditingSection = async (section: DrafterTextSection) => {
  saveAction.value = section.acts[0]!
  open.value = section.name
  text.value = section.text
  why.value = refusal.value = ''
  await nextTick()
  panel.value?.querySelector('textarea')?.focus()
}
const saveCustomText = async () => {
  if (isBusy.value) return
  isBusy.value = true
  try {
    await props.run(saveAction.value!, { text: text.value, why: why.value }, {})
    open.value = ''
  } catch (refused) {
    refusal.value = (refused as Error).message
  }
  isBusy.value = false
}
</script>

<template>
  <section ref="panel" class="own" aria-label="补充内容">
    <h2>补充内容</h2>
    <p class="note">金额、日期和姓名请在“当事人和担保”或还款记录中更正。</p>
    <div v-for="part in parts" :key="part.name" class="part">
      <h3>
        {{ part.name }}
        <button
          v-if="part.acts.length && open !== part.name"
          type="button"
          class="link"
          @click="startEditingSection(part)"
        >
          {{ part.text ? '修改' : '添加补充内容' }}<span class="sr">：{{ part.name }}</span>
        </button>
      </h3>
      <form
        v-if="open === part.name"
        :aria-label="part.name"
        @submit.prevent="saveCustomText"
        @keydown.esc.stop="open = ''"
      >
        <el-input
          v-model="text"
          type="textarea"
          aria-label="补充的内容"
          placeholder="每行一句"
          :autosize="{ minRows: 4, maxRows: 14 }"
        />
        <p class="soon" aria-live="polite">
          <template v-if="strange.length">记录中没有{{ strange.join('、') }}，请核对。</template>
        </p>
        <el-input v-model="why" placeholder="修改原因（复核人可见）" aria-label="修改原因" />
        <p v-if="refusal" class="urgent" role="alert">{{ refusal }}</p>
        <div>
          <el-button
            native-type="submit"
            type="primary"
            size="small"
            :disabled="!why.trim()"
            :loading="isBusy"
            >保存修改</el-button
          ><el-button text size="small" @click="open = ''">取消</el-button>
        </div>
      </form>
      <template v-else-if="part.text">
        <ManualEditDiff
          class="text"
          before=""
          :after="part.text"
          :by="part.changed && formatEditAuthorAndTime(part.changed)"
          :why="part.changed?.why"
        />
        <p v-if="findAmountsNotInDocuments(part.text, papers).length" class="soon">
          记录中没有{{ findAmountsNotInDocuments(part.text, papers).join('、') }}，请核对。
        </p>
      </template>
    </div>
  </section>
</template>

<style scoped>
.own {
  margin-top: 16px;
  padding-top: 14px;
  border-top: 1px solid var(--line-strong);
}
.part {
  margin-top: 12px;
  padding-top: 10px;
  border-top: 1px solid var(--line);
  font-size: var(--t-table);
}
h3 {
  display: flex;
  justify-content: space-between;
  font-size: var(--t-table);
}
.link {
  font-weight: 400;
}
.text {
  margin-top: 4px;
  white-space: pre-line;
}
form {
  display: grid;
  grid-gap: 6px;
  margin-top: 6px;
}
</style>
