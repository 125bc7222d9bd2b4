<script setup lang="ts">
import { computed, nextTick, ref } from 'vue'
import Changed from '../parts/Changed.vue'
import { strangeAmounts, whoAndWhen, type Mend } from './mending'
import type { OwnPart, Papers } from './types'

/** Sentences of one's own. They stand behind what the program writes, never in its place: a new
 * draft has other figures and days. */
const props = defineProps<{ parts: OwnPart[]; papers: Papers; run: Mend }>()

const open = ref('')
const text = ref('')
const why = ref('')
const refusal = ref('')
const isBusy = ref(false)
const strange = computed(() => strangeAmounts(text.value, props.papers))
const panel = ref<HTMLElement>()
/** As it was when the form opened: it names the text that this one replaces. */
let act: OwnPart['acts'][number]

const begin = async (part: OwnPart) => {
  act = part.acts[0]!
  open.value = part.name
  text.value = part.text
  why.value = refusal.value = ''
  await nextTick()
  panel.value?.querySelector('textarea')?.focus()
}
const finish = async () => {
  if (isBusy.value) return
  isBusy.value = true
  try {
    await props.run(act, { text: text.value, why: why.value }, {})
    open.value = ''
  } catch (refused) {
    refusal.value = (refused as Error).message
  }
  isBusy.value = false
}
</script>

<template>
  <section ref="panel" class="own" aria-label="自己写的内容">
    <h2>自己写的内容</h2>
    <p class="note">
      金额、日期和姓名来自记录，要改请改“当事人”或还款记录。这三段后面可以自己加几句，重新起草也留着。
    </p>
    <div v-for="part in parts" :key="part.name" class="part">
      <h3>
        {{ part.name }}
        <button
          v-if="part.acts.length && open !== part.name"
          type="button"
          class="link"
          @click="begin(part)"
        >
          {{ part.text ? '改' : '加几句' }}<span class="sr">：{{ part.name }}</span>
        </button>
      </h3>
      <form
        v-if="open === part.name"
        :aria-label="part.name"
        @submit.prevent="finish"
        @keydown.esc.stop="open = ''"
      >
        <el-input
          v-model="text"
          type="textarea"
          aria-label="加上的内容"
          placeholder="一行一句"
          :autosize="{ minRows: 4, maxRows: 14 }"
        />
        <p class="soon" aria-live="polite">
          <template v-if="strange.length">{{ strange.join('、') }}在记录里没有，请核对。</template>
        </p>
        <el-input v-model="why" placeholder="为什么改，复核人会看到" aria-label="为什么改" />
        <p v-if="refusal" class="urgent" role="alert">{{ refusal }}</p>
        <div>
          <el-button
            native-type="submit"
            type="primary"
            size="small"
            :disabled="!why.trim()"
            :loading="isBusy"
            >改好了</el-button
          ><el-button text size="small" @click="open = ''">先不办</el-button>
        </div>
      </form>
      <template v-else-if="part.text">
        <Changed
          class="text"
          before=""
          :after="part.text"
          :by="part.changed && whoAndWhen(part.changed)"
          :why="part.changed?.why"
        />
        <p v-if="strangeAmounts(part.text, papers).length" class="soon">
          {{ strangeAmounts(part.text, papers).join('、') }}在记录里没有，请核对。
        </p>
      </template>
      <p v-else class="note">没有加。</p>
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
