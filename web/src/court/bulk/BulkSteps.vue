<script setup lang="ts" generic="Case">
import { computed, ref } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import EmptyState from '../../common/EmptyState.vue'
import { hasPermission } from '../../common/session'
import type { CaseKey } from '../defendants/defendant-actions'
import { caseKeyString, type CaseLoader } from './chosen-cases'

/**
 * The frame of a page that takes chosen cases through several steps. It loads the cases, counts
 * those that each step still needs, and keeps the current step in the URL.
 */
const props = defineProps<{
  paths: CaseKey[]
  casesMax: number
  loader: CaseLoader<Case>
  steps: readonly { key: string; name: string; act: string; isNeededBy: (c: Case) => boolean }[]
  /** Whether a case that needs none of the steps has reached the page's goal. */
  isDone: (courtCase: Case) => boolean
  /** The list in which the cases were chosen. */
  list: { name: string; path: string }
}>()
const route = useRoute()
const router = useRouter()
const isValid = props.paths.length > 0 && props.paths.length <= props.casesMax
const { loaded, errors, refresh } = props.loader
const cases = computed(() => props.paths.flatMap((path) => loaded.get(caseKeyString(path)) ?? []))
const failed = computed(() => props.paths.filter((path) => errors.has(caseKeyString(path))))
const done = computed(
  () =>
    cases.value.filter(
      (one) => props.isDone(one) && !props.steps.some(({ isNeededBy }) => isNeededBy(one)),
    ).length,
)

const permitted = computed(() =>
  props.steps
    .filter(({ act }) => hasPermission(act))
    .map((step) => ({ ...step, left: cases.value.filter(step.isNeededBy).length })),
)
const step = computed(() => permitted.value.find(({ key }) => key === route.query.step))
const next = computed(() => permitted.value[permitted.value.indexOf(step.value!) + 1])
const routeOfStep = (key: string) => ({ query: { ...route.query, step: key }, hash: route.hash })
const showStep = (key: string) => router.replace(routeOfStep(key))

const isReady = ref(false)
const loadCasesAndShowFirstStep = async () => {
  const ownPath = route.path
  await refresh(props.paths)
  if (route.path !== ownPath) return
  const all = permitted.value
  const first = all.find(({ left }) => left) ?? all[all.length - 1]
  if (!step.value && first) await showStep(first.key)
  isReady.value = true
}
if (isValid) void loadCasesAndShowFirstStep()
</script>

<template>
  <EmptyState
    v-if="!isValid"
    kind="error"
    title="未选择案件"
    :says="`请在“${list.name}”中勾选案件，一次至多 ${casesMax} 件。`"
    ><RouterLink :to="list.path">返回{{ list.name }}</RouterLink></EmptyState
  >
  <template v-else>
    <div class="head">
      <h1>批量办理 {{ paths.length }} 件{{ done ? `，已办完 ${done} 件` : '' }}</h1>
      <RouterLink :to="list.path">返回{{ list.name }}</RouterLink>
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
          failed.map((one) => `${one.reference}：${errors.get(caseKeyString(one))}`).join('；')
        "
        ><el-button @click="refresh(failed)">重试</el-button></EmptyState
      >
      <slot name="notes" />
      <nav class="tabs no-print" aria-label="步骤">
        <a
          v-for="({ key, name, left }, i) in permitted"
          :key="key"
          :href="router.resolve(routeOfStep(key)).href"
          :aria-current="key === step.key ? 'step' : undefined"
          @click.exact.prevent="showStep(key)"
          >{{ i + 1 }}. {{ name }}<span v-if="left" class="num">（{{ left }} 件）</span></a
        >
        <el-button
          v-if="next"
          class="push"
          size="small"
          :type="step.left ? '' : 'primary'"
          @click="showStep(next.key)"
          >下一步：{{ next.name }}</el-button
        >
      </nav>
      <section class="panel" :aria-label="step.name"><slot :step="step.key" /></section>
    </template>
  </template>
</template>

<style scoped src="../cases/case-header.css"></style>
<style scoped src="../ui/tabs.css"></style>
<style scoped>
.tabs {
  position: sticky;
  top: 52px;
  z-index: 3;
  align-items: center;
  background: var(--ground);
}
</style>
