<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import EmptyState from '../common/EmptyState.vue'
import { getDataOrThrow } from '../common/client'
import { useLoad } from '../common/use-load'
import { bank } from './api-client'
import RobotQuestionDialog from './robots/RobotQuestionDialog.vue'
import StartCollectionDialog from './robots/StartCollectionDialog.vue'
import ActiveRobots from './robots/ActiveRobots.vue'
import CollectionTasks from './robots/CollectionTasks.vue'
import TasksNeedingAttention from './robots/TasksNeedingAttention.vue'
import { mayStartCollection } from './robots/attention-counts'
import { formatHoursAndMinutes, stopTasks, type TaskGroupState } from './robots/labels'

/**
 * This page shows the problems that need a person, each robot's current screen, and all robot
 * tasks.
 */
const { data: robots, error, reload } = useLoad(() => getDataOrThrow(bank.GET('/api/robots')), 3)
const route = useRoute()
const router = useRouter()

const countLoansInState = (state: TaskGroupState) =>
  robots.value?.counts.find((c) => c.state === state)?.n ?? 0
const atWork = computed(() => countLoansInState('running') + countLoansInState('asks'))
const forPeople = computed(() => countLoansInState('asks') + countLoansInState('stopped'))
const heading = computed(() => {
  if (!robots.value) return 'RPA 机器人'
  const parts = [
    atWork.value && `机器人正在处理 ${atWork.value} 件`,
    !atWork.value &&
      countLoansInState('waiting') &&
      `${countLoansInState('waiting')} 件待机器人处理`,
    forPeople.value && `${forPeople.value} 件待人工处理`,
  ].filter(Boolean)
  return parts.join('，') || '暂无机器人任务'
})
const context = computed(() => {
  const { done, minutes } = robots.value!.today
  const queue =
    atWork.value && countLoansInState('waiting')
      ? `另有 ${countLoansInState('waiting')} 件排队中。`
      : ''
  return done
    ? `${queue}今日已完成 ${done} 项，折合人工约 ${formatHoursAndMinutes(minutes)}。`
    : queue
})

/** Whether the dialog with the robots' questions is open. The to-do list opens it by `?answer=`. */
const isQuestionDialogOpen = ref(false)
watch(
  () => [robots.value?.questions.length, route.query.answer],
  ([n, asked]) => {
    if (!asked || !n) return
    isQuestionDialogOpen.value = true
    void router.replace({ query: { ...route.query, answer: undefined } })
  },
)
const isCollectionDialogOpen = ref(false)
const stopping = ref<HTMLDialogElement>()
const failed = ref('')
const stopAllRobotTasks = async () => {
  failed.value = ''
  await stopTasks().catch((refused: Error) => (failed.value = refused.message))
  await reload()
}
</script>

<template>
  <div class="top">
    <div>
      <h1>{{ heading }}</h1>
      <p v-if="robots" class="soft">{{ context }}</p>
    </div>
    <div class="acts no-print">
      <el-button v-if="robots?.open" @click="stopping?.showModal()">全部停止</el-button>
      <el-button v-if="mayStartCollection" type="primary" @click="isCollectionDialogOpen = true"
        >发起机器人采集</el-button
      >
    </div>
  </div>
  <EmptyState
    v-if="error || failed"
    class="panel gap"
    kind="error"
    :title="failed ? '停止失败' : '机器人状态加载失败'"
    :says="failed || error + (robots ? ' 以下为上次加载的内容。' : '')"
  >
    <el-button @click="reload">重试</el-button>
  </EmptyState>
  <section v-if="!robots && !error" class="panel"><EmptyState kind="loading" /></section>
  <div v-if="robots" class="page">
    <TasksNeedingAttention
      :robots="robots"
      @answer="isQuestionDialogOpen = true"
      @changed="reload"
    />
    <ActiveRobots :robots="robots" @changed="reload" />
    <CollectionTasks :robots="robots" />
  </div>
  <RobotQuestionDialog
    v-model="isQuestionDialogOpen"
    :questions="robots?.questions ?? []"
    @answered="reload"
  />
  <StartCollectionDialog v-model="isCollectionDialogOpen" @asked="reload" />
  <dialog ref="stopping" aria-labelledby="stop-all">
    <h2 id="stop-all">停止全部处理中和排队中的任务？</h2>
    <p class="soft">
      处理中的任务将在当前步骤完成后停止。已停止的任务可重新开始，从最近的安全点继续。
    </p>
    <form method="dialog">
      <el-button native-type="submit">继续运行</el-button>
      <el-button type="danger" native-type="submit" @click="stopAllRobotTasks"
        >停止 {{ robots?.open }} 项</el-button
      >
    </form>
  </dialog>
</template>

<style scoped>
.top {
  display: flex;
  justify-content: space-between;
  align-items: flex-end;
  gap: var(--s4);
  margin-bottom: var(--s4);
  flex-wrap: wrap;
}
.page {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--s4);
}
.gap {
  margin-bottom: var(--s4);
}
dialog {
  width: min(440px, calc(100vw - 24px));
  padding: 20px 24px;
  border: 1px solid var(--line-strong);
  border-radius: var(--radius-panel);
  color: var(--ink);
}
dialog::backdrop {
  background: rgb(23 33 43 / 0.35);
}
dialog form {
  margin-top: 16px;
  text-align: right;
}
</style>
