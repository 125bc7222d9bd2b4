<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import EmptyState from '../../common/EmptyState.vue'
import { session } from '../../common/session'
import BulkSteps from '../bulk/BulkSteps.vue'
import { caseKeyString, caseNumberOrReference, parseCaseKeys } from '../bulk/chosen-cases'
import AttendanceTable from '../judgments/AttendanceTable.vue'
import {
  isAwaitingJudgment,
  hasUnrecordedAttendance,
  hasUnconfirmedOperativePart,
  needsJudicialFinding,
  needsJudgmentUpload,
  hasUnservedJudgment,
  hasUnconfirmedEffect,
  JOINT_HEARING_CASES_MAX,
  useJointHearingCaseLoader,
} from './joint-hearing-cases'
import ConfirmEffects from './ConfirmEffects.vue'
import ConfirmOperativeParts from './ConfirmOperativeParts.vue'
import DownloadDraftJudgments from './DownloadDraftJudgments.vue'
import BulkJudicialFindings from './BulkJudicialFindings.vue'
import RecordServiceOfJudgments from './RecordServiceOfJudgments.vue'
import UploadSealedJudgments from './UploadSealedJudgments.vue'

/**
 * The workflow steps for deciding several cases in bulk. A visited step stays mounted, so that its
 * input survives a switch to another step. Only the `confirm` step is unmounted, so that its
 * keyboard shortcuts do not work in other steps.
 */
const STEPS = [
  { key: 'attendance', name: '登记出庭', act: 'desk.enter', isNeededBy: hasUnrecordedAttendance },
  { key: 'findings', name: '作出认定', act: 'desk.find', isNeededBy: needsJudicialFinding },
  { key: 'drafts', name: '下载判决书', act: 'desk.rule', isNeededBy: isAwaitingJudgment },
  { key: 'upload', name: '上传判决书', act: 'desk.rule', isNeededBy: needsJudgmentUpload },
  { key: 'confirm', name: '确认判项', act: 'desk.rule', isNeededBy: hasUnconfirmedOperativePart },
  { key: 'service', name: '登记送达', act: 'desk.enter', isNeededBy: hasUnservedJudgment },
  { key: 'effect', name: '确认生效', act: 'desk.rule', isNeededBy: hasUnconfirmedEffect },
] as const
const route = useRoute()
const router = useRouter()
const paths = parseCaseKeys(String(route.query.cases ?? ''))
const loader = useJointHearingCaseLoader()
const { loaded, refresh } = loader
const cases = computed(() => paths.flatMap((path) => loaded.get(caseKeyString(path)) ?? []))
const apart = computed(() => cases.value.filter((courtCase) => courtCase.stage === 'apart'))

/** The day that the final texts bear is also that of their upload. The URL keeps it. */
const judgedOn = ref(String(route.query.on ?? session.value?.today ?? ''))
watch(judgedOn, (on) => router.replace({ query: { ...route.query, on: on || undefined } }))

const attendances = computed(() =>
  cases.value.flatMap(({ attendance }) => (attendance?.is_due ? [attendance] : [])),
)
const isRefreshing = ref(false)
const reloadCasesAfterAttendance = async () => {
  isRefreshing.value = true
  await refresh(attendances.value)
  isRefreshing.value = false
}
</script>

<template>
  <BulkSteps
    :paths="paths"
    :cases-max="JOINT_HEARING_CASES_MAX"
    :loader="loader"
    :steps="STEPS"
    :is-done="(courtCase) => courtCase.stage === 'done'"
    :list="{ name: '待判决', path: '/cases/judgments' }"
  >
    <template #notes>
      <EmptyState
        v-if="apart.length"
        kind="partial"
        :title="`${apart.length} 件未排期开庭或已以其他方式结案，不在此办理`"
        :says="apart.map(caseNumberOrReference).join('、')"
      />
    </template>
    <template #default="{ step }">
      <p v-if="isRefreshing" class="bar" role="status">出庭情况已登记，正在重新检查各案</p>
      <ConfirmOperativeParts v-if="step === 'confirm'" :cases="cases" :refresh="refresh" />
      <div v-show="!isRefreshing">
        <KeepAlive>
          <AttendanceTable
            v-if="step === 'attendance' && attendances.length"
            :cases="attendances"
            @entered="reloadCasesAfterAttendance"
          />
          <EmptyState
            v-else-if="step === 'attendance'"
            kind="empty"
            title="暂无待登记的出庭情况"
            says="出庭情况自开庭之日起、判决之前登记。"
          />
          <BulkJudicialFindings v-else-if="step === 'findings'" :cases="cases" :refresh="refresh" />
          <DownloadDraftJudgments
            v-else-if="step === 'drafts'"
            v-model:on="judgedOn"
            :cases="cases"
            :refresh="refresh"
          />
          <UploadSealedJudgments
            v-else-if="step === 'upload'"
            v-model:on="judgedOn"
            :cases="cases"
            :refresh="refresh"
          />
          <RecordServiceOfJudgments
            v-else-if="step === 'service'"
            :cases="cases"
            :refresh="refresh"
          />
          <ConfirmEffects v-else-if="step === 'effect'" :cases="cases" :refresh="refresh" />
        </KeepAlive>
      </div>
    </template>
  </BulkSteps>
</template>

<style scoped src="../bulk/bulk.css"></style>
