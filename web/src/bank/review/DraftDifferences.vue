<script setup lang="ts">
import { computed } from 'vue'
import StatusBadge from '../../common/StatusBadge.vue'
import { isRecordedLate } from '../../common/recording-time'
import ManualEditDiff from '../ui/ManualEditDiff.vue'
import { compareWithBookedPrincipal } from '../suit/balance-comparison'
import type { ScreeningResult } from '../suit/types'
import { DECLARE_DUE } from '../suits/rows'
import type { ApiSchemas } from '../menu-counts'
import type { DraftChangeSummary } from './draft-changes'

/**
 * The reviewer's summary: how the draft differs from the template or from the last reviewed
 * version. The automatic checks are summed up in one line.
 */
const props = defineProps<{
  review: ApiSchemas['Review']
  unusual: DraftChangeSummary
  notices: ScreeningResult[]
  marks: string
}>()

const title = computed(() => {
  const { former } = props.review
  const n = props.unusual.changes.length
  if (!former) return n ? `${n} 处与模板不同` : '与模板一致'
  const other = `${former.was_returned ? '退回' : '已批准'}的第 ${former.version} 版`
  return n ? `与${other}相比，修改 ${n} 处` : `起诉状与${other}一致`
})
const books = computed(() => compareWithBookedPrincipal(props.review.page))
const evidence = computed(() => props.review.page.evidence)
const late = computed(
  () => evidence.value.filter((item) => item.fixing && isRecordedLate(item.fixing)).length,
)
const doubtful = computed(() => evidence.value.filter((item) => !item.is_intact).length)
</script>

<template>
  <section class="panel differences" aria-label="差异">
    <h2>
      {{ title }}<template v-if="notices.length">，{{ notices.length }} 项提醒待确认</template>
      <span v-if="marks" class="note">{{ marks }}</span>
    </h2>
    <p v-if="review.page.delivery_notice" class="note">
      <b>提交全部记录</b>：{{ review.page.delivery_notice }}
    </p>
    <dl v-if="notices.length">
      <template v-for="(notice, i) in notices" :key="i">
        <dt>
          <StatusBadge tone="warn" plain>提醒</StatusBadge>
        </dt>
        <dd>
          <p>{{ notice.title === notice.reason ? '' : `${notice.title}：` }}{{ notice.reason }}</p>
          <p v-if="notice.decision && notice.decision !== DECLARE_DUE">
            <b>起草人的理由：{{ notice.decision }}</b>
          </p>
          <p v-if="notice.effect" class="note">{{ notice.effect }}</p>
        </dd>
      </template>
    </dl>
    <dl v-if="unusual.changes.length">
      <template v-for="(one, i) in unusual.changes" :key="i">
        <dt>{{ one.name }}</dt>
        <dd>
          <ManualEditDiff :before="one.before" :after="one.after" :by="one.by" :why="one.why" />
        </dd>
      </template>
    </dl>
    <p v-if="unusual.changedTableTitles.length" class="note">
      {{ unusual.changedTableTitles.join('、') }}已重新生成，内容有变化。
    </p>
    <details v-if="unusual.earlierEdits.length">
      <summary>上一版本已与模板不同的 {{ unusual.earlierEdits.length }} 处</summary>
      <dl>
        <template v-for="(one, i) in unusual.earlierEdits" :key="i">
          <dt>{{ one.name }}</dt>
          <dd>
            <ManualEditDiff :before="one.before" :after="one.after" :by="one.by" :why="one.why" />
          </dd>
        </template>
      </dl>
    </details>
    <p class="fine">
      <StatusBadge :tone="books.tone" plain>{{ books.word }}</StatusBadge>
      <StatusBadge v-if="doubtful" tone="warn" plain>{{ doubtful }} 项证据未通过核验</StatusBadge>
      <StatusBadge v-else-if="late" tone="warn" plain
        >{{ late }} 份证据延迟存证，法院可见</StatusBadge
      >
      <StatusBadge v-else tone="ok" plain>{{ evidence.length }} 项证据一致</StatusBadge>
      <span class="note">证据于起草时核验；利息未与账面核对</span>
    </p>
  </section>
</template>

<style scoped>
.differences {
  display: grid;
  gap: 12px;
  padding: 14px 18px;
}
h2 .note {
  margin-left: 10px;
  font-weight: 400;
}
dl {
  display: grid;
  grid-template-columns: 130px minmax(0, 1fr);
  gap: 10px 16px;
  font-size: var(--t-table);
  overflow-wrap: anywhere;
}
dt {
  color: var(--ink-3);
}
dd {
  white-space: pre-line;
}
summary {
  color: var(--ink-2);
  font-size: var(--t-table);
  cursor: pointer;
}
details dl {
  margin-top: 10px;
}
.fine {
  font-size: var(--t-table);
}
.fine > * {
  margin-right: 20px;
}
</style>
