<script setup lang="ts">
import { computed, ref } from 'vue'
import { useKeyboardShortcuts } from '../../common/keyboard'
import { keepDialogInput } from '../../common/unsaved-input'
import ChooseCourt from '../ui/ChooseCourt.vue'
import type { RegistrationCorrection } from './filing-actions'
import type { FilingReviewData } from './filing-review'
import ActionFormPanel from '../ui/ActionFormPanel.vue'

/**
 * The form for correcting a wrong registration, which can never simply be undone. The clerk
 * corrects the data, transfers the case or refers it to a judge, always with a reason.
 */
const props = defineProps<{ filing: FilingReviewData }>()
const emit = defineEmits<{ send: [says: string, correction: RegistrationCorrection]; close: [] }>()
const values = computed(() => props.filing.registration?.values ?? [])
const correctionType = ref('')
const texts = ref(Object.fromEntries(values.value.map((v) => [v.at, v.value])))
const selectedPointer = ref('')
const court = ref('')
const reason = ref('')
const isSamePerson = ref(false)
keepDialogInput('correct', { correctionType, texts, selectedPointer, court, reason, isSamePerson })

const chosen = computed(() => values.value.find((v) => v.at === selectedPointer.value))
const changed = computed(() => values.value.filter((v) => texts.value[v.at]?.trim() !== v.value))
const changesPerson = computed(() =>
  changed.value.some((v) => v.value && v.at.endsWith('/id_number') && v.label.startsWith('被告')),
)
const labelledCorrection = computed(
  (): [string, Omit<RegistrationCorrection, 'text'>] | undefined => {
    const to = props.filing.courts.find((c) => c.code === court.value)
    const changes = Object.fromEntries(changed.value.map((v) => [v.at, texts.value[v.at]!.trim()]))
    if (correctionType.value === 'judge') return ['提请法官审查', { judge: true }]
    if (correctionType.value === 'court') return to && [`移送${to.name}`, { court: to.code }]
    return correctionType.value && changed.value.length
      ? ['更正登记', { changes, same_person: isSamePerson.value }]
      : undefined
  },
)
const canSend = computed(() => !!labelledCorrection.value && !!reason.value.trim())
const submitCorrection = () =>
  canSend.value &&
  emit('send', labelledCorrection.value![0], {
    ...labelledCorrection.value![1],
    text: reason.value.trim(),
  })
useKeyboardShortcuts({ Enter: submitCorrection, Escape: () => emit('close') })
</script>

<template>
  <ActionFormPanel
    name="更正登记"
    title="选择更正方式"
    says="首次提交的日期、内容和回执均不变。更正人和理由将记入流程记录。"
    @send="submitCorrection"
  >
    <el-radio-group v-model="correctionType" class="ways" aria-label="更正方式">
      <el-radio value="data">登记信息有误：更正信息</el-radio>
      <template v-if="filing.registration?.can_pass_on">
        <el-radio value="court">不属于本院管辖：移送</el-radio>
        <el-radio value="judge">不应受理：提请承办法官审查</el-radio>
      </template>
    </el-radio-group>
    <div v-if="correctionType === 'data'" class="value">
      <select v-model="selectedPointer" aria-label="更正项目">
        <option value="" disabled>更正项目</option>
        <option v-for="v in values" :key="v.at" :value="v.at">{{ v.label }}</option>
      </select>
      <el-input
        v-if="chosen"
        v-model="texts[selectedPointer]"
        maxlength="500"
        aria-label="更正为"
      />
      <p v-for="v in changed" :key="v.at" class="note">
        {{ v.label }}：原为 {{ v.value || '（空）' }}，更正为 {{ texts[v.at] }}
      </p>
      <p v-if="changesPerson" class="note">
        <el-checkbox v-model="isSamePerson">仅为笔误，仍是同一人</el-checkbox><br />
        未勾选的，按另一人处理：撤销原送达记录，原有的草稿、材料和代理人不再列在该被告名下，且不能恢复。
      </p>
    </div>
    <ChooseCourt v-if="correctionType === 'court'" v-model="court" :courts="filing.courts" />
    <template #send>
      <el-input
        v-model="reason"
        maxlength="500"
        aria-label="理由"
        placeholder="理由（当事人可见）"
      />
      <el-button type="primary" native-type="submit" :disabled="!canSend"
        >提交更正<kbd>Enter</kbd></el-button
      >
      <el-button @click="$emit('close')">返回</el-button>
    </template>
    <template #note>
      <p v-if="correctionType === 'data' || correctionType === 'court'" class="note">
        办案系统中的登记信息、案号和诉讼费不会同步变更，请在办案系统中一并办理。
      </p>
    </template>
  </ActionFormPanel>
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
