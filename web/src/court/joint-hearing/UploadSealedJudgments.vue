<script setup lang="ts">
import { computed, ref } from 'vue'
import DayField from '../../common/DayField.vue'
import StatusBadge from '../../common/StatusBadge.vue'
import { session } from '../../common/session'
import type { ReloadCasesCallback } from '../bulk/chosen-cases'
import SealedPaperUpload from '../bulk/SealedPaperUpload.vue'
import { listedObstacles, needsJudgmentUpload, type JointHearingCase } from './joint-hearing-cases'

/** Enters the chosen cases' judgments from their sealed PDFs. */
const props = defineProps<{ cases: JointHearingCase[]; refresh: ReloadCasesCallback }>()
const WORDS = {
  button: '选择判决书并登记',
  table: '待上传判决书的案件',
  none: '本批暂无待上传判决书的案件。',
}
const on = defineModel<string>('on', { required: true })
const reason = ref('')
const waiting = computed(() => props.cases.filter(needsJudgmentUpload))
const needsReason = computed(() =>
  waiting.value.some((courtCase) => courtCase.stage === 'scheduled' || courtCase.is_colleagues),
)
</script>

<template>
  <SealedPaperUpload
    :words="WORDS"
    route="judgments/sealed"
    :members="{ on, reason }"
    :is-disabled="!on"
    :cases="cases"
    :waiting="waiting"
    :refresh="refresh"
  >
    <div class="bar own">
      <label for="judged-on">判决日期</label>
      <DayField id="judged-on" v-model="on" :latest="session?.today" />
      <label v-if="needsReason"
        >代为或提前裁判的理由<input v-model="reason" maxlength="200"
      /></label>
    </div>
    <template #remark="{ courtCase }">
      <template v-if="courtCase.judgment">办案系统已同步判决，文书未上传</template>
      <p v-for="({ text }, i) in listedObstacles(courtCase)" :key="i">
        <StatusBadge tone="warn" plain>{{ text }}</StatusBadge>
      </p>
    </template>
  </SealedPaperUpload>
</template>

<style scoped src="../ui/form-fields.css"></style>
<style scoped src="../bulk/bulk.css"></style>
<style scoped>
.own {
  padding: 0;
}
</style>
