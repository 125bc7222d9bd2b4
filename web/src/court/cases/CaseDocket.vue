<script setup lang="ts">
import { computed, ref } from 'vue'
import { monthDay } from '../../common/format'
import StatusBadge from '../../common/StatusBadge.vue'
import { keepInput } from '../../common/unsaved-input'
import {
  queueDocketStep,
  isDocketStepPending,
  caseDocumentUrl,
  docketEntryAttachments,
  type CourtCase,
} from './case-actions'
import { describeDocketEntryAuthor } from '../filings/filing-review'

/** The docket, newest first. A wrong entry is struck out with a reason, and stays visible. */
const props = defineProps<{ courtCase: CourtCase }>()
const steps = computed(() =>
  props.courtCase.docket.map((e, i) => ({ ...e, place: i + 1 })).reverse(),
)
const striking = ref(0)
const reason = ref('')
keepInput('strike', { striking, reason })
const openStrikeOutForm = (entryNumber: number) => {
  striking.value = entryNumber
  reason.value = ''
}
const strikeOutDocketEntry = (entryLabel: string) => {
  const text = reason.value.trim()
  if (!text) return
  queueDocketStep(props.courtCase, `撤销“${entryLabel}”`, {
    code: 'struck',
    entry: striking.value,
    text,
  })
  openStrikeOutForm(0)
}
/** Whether this hearing was rescheduled, that is, replaced by another before its date. */
const wasHearingRescheduled = (entryNumber: number) => {
  const [entry, ...later] = props.courtCase.docket.slice(entryNumber - 1)
  const replaces = (e: CourtCase['docket'][number]) =>
    e.code === 'hearing' && !e.is_struck && e.at < (entry!.when ?? '')
  return entry!.code === 'hearing' && later.some(replaces)
}
const docketEntryDate = (entry: CourtCase['docket'][number]) =>
  entry.code === 'struck' ? entry.at : (entry.when ?? entry.at)
/**
 * Whether a docket entry is dated later than the day on which it was entered. Hearings do not
 * count, because they are scheduled in advance.
 */
const isEntryPostdated = (entry: CourtCase['docket'][number]) =>
  entry.code !== 'hearing' &&
  !entry.is_struck &&
  docketEntryDate(entry).slice(0, 10) > entry.at.slice(0, 10)
</script>

<template>
  <section class="panel" aria-label="流程记录">
    <h2>流程记录</h2>
    <ol>
      <li v-for="e in steps" :key="e.place">
        <span class="num soft"
          >{{ monthDay(docketEntryDate(e)) }}
          {{ e.code === 'hearing' ? e.when?.slice(11, 16) : '' }}</span
        >
        <div>
          <component :is="e.is_struck ? 's' : 'span'">{{ e.label }}</component>
          <span v-if="e.is_struck" class="soft">（已撤销）</span>
          <span v-else-if="wasHearingRescheduled(e.place)" class="soft">（已改期）</span>
          <p v-if="isEntryPostdated(e)">
            <StatusBadge tone="warn"
              >日期晚于录入日，请核对；暂按{{ monthDay(e.at) }}计算</StatusBadge
            >
          </p>
          <p v-if="e.text || e.room">{{ [e.room, e.text].filter(Boolean).join('；') }}</p>
          <p v-if="e.panel">合议庭：{{ e.panel }}</p>
          <p v-if="e.reason">代为或提前裁判的理由：{{ e.reason }}</p>
          <p class="soft">
            {{ describeDocketEntryAuthor(e) }}
            <button
              v-if="e.can_strike && striking !== e.place"
              type="button"
              class="plainlink"
              :aria-label="`撤销登记“${e.label}”`"
              :disabled="isDocketStepPending(courtCase, { code: 'struck', entry: e.place })"
              @click="openStrikeOutForm(e.place)"
            >
              撤销登记
            </button>
          </p>
          <p v-for="paper in docketEntryAttachments(e, e.place === 1)" :key="paper.sm3">
            <a :href="caseDocumentUrl(courtCase, paper.sm3)" target="_blank" rel="noopener">{{
              paper.name
            }}</a>
          </p>
          <form v-if="striking === e.place" @submit.prevent="strikeOutDocketEntry(e.label)">
            <el-input
              v-model="reason"
              maxlength="500"
              aria-label="理由"
              placeholder="理由（当事人可见）"
            />
            <el-button type="primary" native-type="submit" :disabled="!reason.trim()"
              >确认撤销</el-button
            >
            <el-button @click="striking = 0">取消</el-button>
          </form>
        </div>
      </li>
    </ol>
  </section>
</template>

<style scoped src="./case-tables.css"></style>
<style scoped>
section {
  padding: 12px 18px;
}
li {
  display: grid;
  grid-template-columns: 104px minmax(0, 1fr);
  padding: 8px 0;
  overflow-wrap: anywhere;
}
li + li {
  border-top: 1px solid var(--line);
}
.plainlink {
  margin-left: 8px;
}
form .el-input {
  margin: 6px 0;
}
</style>
