<script setup lang="ts">
import { computed } from 'vue'
import type { components } from '../../api/bank'
import StatusBadge from '../../common/StatusBadge.vue'
import { postJson } from '../../common/client'
import { hasPermission } from '../../common/session'
import ActionButtons from '../ui/ActionButtons.vue'
import type { PageAction } from '../ui/types'
import StageSteps from './StageSteps.vue'

/** Lists the defendants' submissions, newest first, in their own words. */
const props = defineProps<{ reference: string; of: components['schemas']['DefendantPapers'] }>()
const emit = defineEmits<{ changed: [] }>()
const DONE = '已移出待办事项。'
/**
 * The buttons that mark to-do tasks about the defendants' submissions as done. Each button's `key`
 * is the server's name for its task.
 */
const acts = computed(() => [
  ...(props.of.is_unread ? [{ key: 'party_paper', name: '标记已查阅', done: DONE }] : []),
  ...(props.of.is_settlement_declined
    ? [
        {
          key: 'settlement_declined',
          name: '不再调解，继续诉讼',
          says: '本项移出待办事项。重新申请调解书或被告改为同意的，本项自动结束。',
          done: DONE,
        },
      ]
    : []),
  ...(props.of.is_response_due
    ? [
        {
          key: 'response_due',
          name: '不提交书面意见',
          says: '适用于当庭发表意见的情形。本项移出待办事项，此后仍可起草。',
          done: DONE,
        },
      ]
    : []),
])
const markTodoTaskDone = async ({ key }: PageAction) => {
  const { reference } = props
  await postJson('/api/filings/done', { reference, filing: reference, task: key })
  emit('changed')
}
const RESPONSES = { evidence_opinion: '质证意见', jurisdiction_reply: '答辩意见' }
const linkToResponse = (key: keyof typeof RESPONSES) => ({
  key,
  name: `起草${RESPONSES[key]}`,
  to: `/suits/${props.reference}?motion=${key}`,
})
</script>

<template>
  <section class="panel" aria-label="被告提交的材料">
    <div class="bar">
      <h2>被告提交的材料 {{ of.papers.length }} 份</h2>
      <StatusBadge v-if="of.is_unread" tone="warn">待查阅</StatusBadge>
      <StatusBadge v-if="of.is_settlement_declined" tone="warn">被告不同意调解方案</StatusBadge>
      <ActionButtons
        v-if="hasPermission('task.done')"
        class="push"
        :acts="acts"
        small
        :run="markTodoTaskDone"
      />
    </div>
    <article v-for="(paper, i) in of.papers" :key="i">
      <StageSteps :steps="[paper.step]" />
      <StatusBadge v-if="paper.is_late" tone="warn" plain>逾期提交</StatusBadge>
      <dl v-if="paper.statements.length" class="pairs">
        <template v-for="(statement, k) in paper.statements" :key="k">
          <dt>{{ statement.name }}</dt>
          <dd>{{ statement.says }}</dd>
        </template>
      </dl>
      <StatusBadge v-if="paper.response?.is_given" tone="ok" plain
        >本行已提交{{ RESPONSES[paper.response.kind] }}</StatusBadge
      >
      <ActionButtons
        v-else-if="paper.response && hasPermission('suit.draft')"
        :acts="[linkToResponse(paper.response.kind)]"
        small
        place="near"
      />
    </article>
  </section>
</template>

<style scoped>
.bar h2 {
  margin-right: 0;
}
article {
  display: grid;
  gap: 8px;
  padding: 12px 16px;
}
article + article {
  border-top: 1px solid var(--line);
}
dd {
  white-space: pre-line;
  word-break: break-word;
}
</style>
