<script setup lang="ts">
import { computed, ref } from 'vue'
import { useKeys } from '../common/keys'
import ChooseCourt from './ChooseCourt.vue'
import { correctionBefore, type Correction } from './held'
import type { Review } from './linked'
import Sheet from './Sheet.vue'

/** 登记错了: a registered case is never simply taken back. Its values are corrected, it goes to the
 * court whose it is, or a judge is asked; each with a reason. */
const props = defineProps<{ filing: Review }>()
const emit = defineEmits<{ send: [says: string, correction: Correction]; close: [] }>()
const typed = correctionBefore(props.filing)
const values = computed(() => props.filing.registration?.values ?? [])
const way = ref(typed.changes ? 'data' : typed.court ? 'court' : typed.judge ? 'judge' : '')
const texts = ref({
  ...Object.fromEntries(values.value.map((v) => [v.at, v.value])),
  ...typed.changes,
})
const at = ref(Object.keys(typed.changes ?? {})[0] ?? '')
const court = ref(typed.court ?? '')
const reason = ref(typed.text ?? '')

const chosen = computed(() => values.value.find((v) => v.at === at.value))
const changed = computed(() => values.value.filter((v) => texts.value[v.at]?.trim() !== v.value))
const order = computed((): [string, Omit<Correction, 'text'>] | undefined => {
  const to = props.filing.courts.find((c) => c.code === court.value)
  const changes = Object.fromEntries(changed.value.map((v) => [v.at, texts.value[v.at]!.trim()]))
  if (way.value === 'judge') return ['请法官审查', { judge: true }]
  if (way.value === 'court') return to && [`移送${to.name}`, { court: to.code }]
  return way.value && changed.value.length ? ['更正登记', { changes }] : undefined
})
const canSend = computed(() => !!order.value && !!reason.value.trim())
const send = () =>
  canSend.value && emit('send', order.value![0], { ...order.value![1], text: reason.value.trim() })
useKeys({ Enter: send, Escape: () => emit('close') })
</script>

<template>
  <Sheet
    name="登记错了"
    title="登记错了，怎么改？"
    says="首次提交的日子、内容和回执都不变。谁改的、为什么，都写进经过。"
    @send="send"
  >
    <el-radio-group v-model="way" class="ways" aria-label="怎么改">
      <el-radio value="data">资料登记错了：改过来</el-radio>
      <template v-if="filing.registration?.can_pass_on">
        <el-radio value="court">不归本院管：移送</el-radio>
        <el-radio value="judge">不该受理：请承办法官审查</el-radio>
      </template>
    </el-radio-group>
    <div v-if="way === 'data'" class="value">
      <select v-model="at" aria-label="哪一项">
        <option value="" disabled>哪一项</option>
        <option v-for="v in values" :key="v.at" :value="v.at">{{ v.label }}</option>
      </select>
      <el-input v-if="chosen" v-model="texts[at]" maxlength="500" aria-label="改成" />
      <p v-for="v in changed" :key="v.at" class="note">
        {{ v.label }}：原来是 {{ v.value || '空的' }}，改成 {{ texts[v.at] }}
      </p>
    </div>
    <ChooseCourt v-if="way === 'court'" v-model="court" :courts="filing.courts" />
    <template #send>
      <el-input
        v-model="reason"
        maxlength="500"
        aria-label="理由"
        placeholder="理由，当事人看得到"
      />
      <el-button type="primary" native-type="submit" :disabled="!canSend"
        >送出<kbd>Enter</kbd></el-button
      >
      <el-button @click="$emit('close')">返回</el-button>
    </template>
    <template #note>
      <p v-if="way === 'data' || way === 'court'" class="note">
        办案系统里的登记、案号和诉讼费不会跟着变，请在那里同时办理。
      </p>
    </template>
  </Sheet>
</template>

<style scoped>
.ways {
  display: flex;
  margin: 6px 0 10px;
}
.value {
  display: flex;
  flex-wrap: wrap;
  gap: 8px;
  margin-bottom: 12px;
}
select {
  height: 32px;
  padding: 0 8px;
  border: 1px solid var(--line-strong);
  border-radius: var(--radius);
  background: var(--paper);
  font: inherit;
}
.value .el-input {
  flex: 1 1 240px;
  width: auto;
}
.value .note {
  flex-basis: 100%;
  overflow-wrap: anywhere;
}
</style>
