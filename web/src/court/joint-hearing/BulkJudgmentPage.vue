<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import EmptyState from '../../common/EmptyState.vue'
import { hasPermission, session } from '../../common/session'
import AttendanceTable from '../judgments/AttendanceTable.vue'
import {
  parseCaseKeysFromQuery,
  isAwaitingJudgment,
  caseKeyString,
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
const paths = parseCaseKeysFromQuery(route.query)
const isValid = paths.length > 0 && paths.length <= JOINT_HEARING_CASES_MAX
const { loaded, errors, refresh } = useJointHearingCaseLoader()
const cases = computed(() => paths.flatMap((path) => loaded.get(caseKeyString(path)) ?? []))
const failed = computed(() => paths.filter((path) => errors.has(caseKeyString(path))))
const apart = computed(() => cases.value.filter((courtCase) => courtCase.stage === 'apart'))
const done = computed(
  () =>
    cases.value.filter(
      (courtCase) =>
        courtCase.stage === 'done' && !STEPS.some(({ isNeededBy }) => isNeededBy(courtCase)),
    ).length,
)

const steps = computed(() =>
  STEPS.filter(({ act }) => hasPermission(act)).map((step) => ({
    ...step,
    left: cases.value.filter(step.isNeededBy).length,
  })),
)
const step = computed(() => steps.value.find(({ key }) => key === route.query.step))
const next = computed(() => steps.value[steps.value.indexOf(step.value!) + 1])
const showWorkflowStep = (stepKey: string) =>
  router.replace({ query: { ...route.query, step: stepKey } })

const isReady = ref(false)
const loadCasesAndShowFirstStep = async () => {
  await refresh(paths)
  if (route.path !== '/cases/sitting') return
  const first = steps.value.find(({ left }) => left) ?? steps.value[steps.value.length - 1]
  if (!step.value && first) await showWorkflowStep(first.key)
  isReady.value = true
}
if (isValid) void loadCasesAndShowFirstStep()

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
  <EmptyState
    v-if="!isValid"
    kind="error"
    title="未选择案件"
    :says="`请在“待判决”中勾选案件，一次至多 ${JOINT_HEARING_CASES_MAX} 件。`"
    ><RouterLink to="/cases/judgments">返回待判决</RouterLink></EmptyState
  >
  <template v-else>
    <div class="head">
      <h1>批量办理 {{ paths.length }} 件{{ done ? `，已办完 ${done} 件` : '' }}</h1>
      <RouterLink to="/cases/judgments">返回待判决</RouterLink>
    </div>
    <p v-if="!isReady" class="soft" role="status">
      加载中，已检查 {{ cases.length }} 件，共 {{ paths.length }} 件
    </p>
    <template v-else-if="step">
      <EmptyState
        v-if="failed.length"
        kind="error"
        :title="`${failed.length} 件加载失败，未列出或不是最新状态`"
        :says="
          failed
            .map((courtCase) => `${courtCase.reference}：${errors.get(caseKeyString(courtCase))}`)
            .join('；')
        "
        ><el-button @click="refresh(failed)">重试</el-button></EmptyState
      >
      <EmptyState
        v-if="apart.length"
        kind="partial"
        :title="`${apart.length} 件未排期开庭或已以其他方式结案，不在此办理`"
        :says="apart.map((courtCase) => courtCase.case_number ?? courtCase.reference).join('、')"
      />
      <nav class="tabs no-print" aria-label="步骤">
        <a
          v-for="({ key, name, left }, i) in steps"
          :key="key"
          :href="router.resolve({ query: { ...route.query, step: key } }).href"
          :aria-current="key === step.key ? 'step' : undefined"
          @click.exact.prevent="showWorkflowStep(key)"
          >{{ i + 1 }}. {{ name }}<span v-if="left" class="num">（{{ left }} 件）</span></a
        >
        <el-button v-if="next" class="push" size="small" @click="showWorkflowStep(next.key)"
          >下一步：{{ next.name }}</el-button
        >
      </nav>
      <section class="panel" :aria-label="step.name" :aria-busy="isRefreshing">
        <p v-if="isRefreshing" class="bar" role="status">出庭情况已登记，正在重新检查各案</p>
        <ConfirmOperativeParts v-if="step.key === 'confirm'" :cases="cases" :refresh="refresh" />
        <div v-show="!isRefreshing">
          <KeepAlive>
            <AttendanceTable
              v-if="step.key === 'attendance' && attendances.length"
              :cases="attendances"
              @entered="reloadCasesAfterAttendance"
            />
            <EmptyState
              v-else-if="step.key === 'attendance'"
              kind="empty"
              title="暂无待登记的出庭情况"
              says="出庭情况自开庭之日起、判决之前登记。"
            />
            <BulkJudicialFindings
              v-else-if="step.key === 'findings'"
              :cases="cases"
              :refresh="refresh"
            />
            <DownloadDraftJudgments
              v-else-if="step.key === 'drafts'"
              v-model:on="judgedOn"
              :cases="cases"
              :refresh="refresh"
            />
            <UploadSealedJudgments
              v-else-if="step.key === 'upload'"
              v-model:on="judgedOn"
              :cases="cases"
              :refresh="refresh"
            />
            <RecordServiceOfJudgments
              v-else-if="step.key === 'service'"
              :cases="cases"
              :refresh="refresh"
            />
            <ConfirmEffects v-else-if="step.key === 'effect'" :cases="cases" :refresh="refresh" />
          </KeepAlive>
        </div>
      </section>
    </template>
  </template>
</template>

<style scoped src="../cases/case-header.css"></style>
<style scoped src="../ui/tabs.css"></style>
<style scoped src="./joint-hearing.css"></style>
<style scoped>
.tabs {
  position: sticky;
  top: 52px;
  z-index: 3;
  align-items: center;
  background: var(--ground);
}
</style>
