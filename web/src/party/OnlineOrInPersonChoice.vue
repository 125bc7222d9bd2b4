<script setup lang="ts">
import { computed, ref } from 'vue'
import ChoiceGroup from './ChoiceGroup.vue'
import { useAsyncActionState, type Schemas } from './client'
import { chooseOnlineOrInPerson } from './suit'

const NAMES = {
  service: '收法院的文件（送达）',
  mediation: '调解',
  exchange: '看双方的证据（证据交换）',
  inquiry: '法官问话（询问）',
  hearing: '开庭',
}
const CHANNELS = [
  { key: 'off', says: '到法院' },
  { key: 'on', says: '网上' },
]
const STATES = {
  unsaid: '',
  on: '法院已记下：在网上办。',
  off: '法院已记下：到法院办。',
  asked: '您要求改到法院办，正在等法官决定。',
}
const { step } = defineProps<{ step: Schemas['Way'] }>()
const { isBusy, error, run } = useAsyncActionState()
/**
 * The option that the user has just selected, shown while it is being saved. If saving fails, the
 * buttons show the choice stored at the court again.
 */
const wanted = ref('')
const chosen = computed({
  get: () => (isBusy.value ? wanted.value : step.way === 'asked' ? 'off' : step.way),
  set: (way) => {
    wanted.value = way
    void run(() => chooseOnlineOrInPerson(step.step, way === 'on'))
  },
})
</script>

<template>
  <div class="body divided">
    <p>
      <b>{{ NAMES[step.step] }}</b>
    </p>
    <p v-if="step.has_begun" class="small">这一步已经开始，不能再改。</p>
    <ChoiceGroup v-else v-model="chosen" :label="NAMES[step.step]" :choices="CHANNELS" row />
    <p v-if="error" class="refusal" role="alert">{{ error }}</p>
    <p v-if="STATES[step.way]" class="small" role="status">{{ STATES[step.way] }}</p>
    <p v-else-if="step.has_begun" class="small">您没有选网上办，这一步请到法院办。</p>
  </div>
</template>
