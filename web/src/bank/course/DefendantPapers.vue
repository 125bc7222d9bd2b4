<script setup lang="ts">
import { computed } from 'vue'
import type { components } from '../../api/bank'
import Mark from '../../common/Mark.vue'
import { postJson } from '../../common/client'
import { may } from '../../common/session'
import Acts from '../parts/Acts.vue'
import Steps from './Steps.vue'

/** What the defendants have handed in, the newest first, with their own words. */
const props = defineProps<{ reference: string; of: components['schemas']['DefendantPapers'] }>()
const emit = defineEmits<{ changed: [] }>()
const acts = computed(() =>
  props.of.is_unread && may('task.done')
    ? [{ key: 'read', name: '标记已查阅', done: '已移出待办事项。' }]
    : [],
)
const markRead = async () => {
  const { reference } = props
  await postJson('/api/filings/done', { reference, filing: reference, task: 'party_paper' })
  emit('changed')
}
</script>

<template>
  <section class="panel" aria-label="被告提交的材料">
    <div class="bar">
      <h2>被告提交的材料 {{ of.papers.length }} 份</h2>
      <Mark v-if="of.is_unread" tone="warn">待查阅</Mark>
      <Acts class="push" :acts="acts" small :run="markRead" />
    </div>
    <article v-for="(paper, i) in of.papers" :key="i">
      <Steps :steps="[paper.step]" />
      <Mark v-if="paper.is_late" tone="warn" plain>逾期提交</Mark>
      <dl v-if="paper.statements.length" class="pairs">
        <template v-for="(statement, k) in paper.statements" :key="k">
          <dt>{{ statement.name }}</dt>
          <dd>{{ statement.says }}</dd>
        </template>
      </dl>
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
article .steps {
  padding: 0;
  border: 0;
}
dd {
  white-space: pre-line;
  word-break: break-word;
}
</style>
