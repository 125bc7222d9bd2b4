<script setup lang="ts">
import { computed } from 'vue'
import { timelineDateRange } from '../../common/recording-time'
import StatusBadge from '../../common/StatusBadge.vue'
import { session } from '../../common/session'
import RecordingTimeline from '../../common/RecordingTimeline.vue'
import { caseDocumentUrl } from '../cases/case-actions'
import { exhibitVerificationBadge, type CaseDispute, type DisputeExhibit } from './disputed-issues'
import { defendantDocumentUrl } from '../defendants/defendant-actions'
import PlaintiffResponse from '../defendants/PlaintiffResponse.vue'

/**
 * Lists exhibits of both sides, each with a timeline of when it was recorded as evidence. The
 * timelines of all the case's exhibits use the same date range.
 */
const props = defineProps<{ dispute: CaseDispute; exhibits: DisputeExhibit[] }>()
const axis = computed(() =>
  timelineDateRange(
    props.dispute.evidence.map((x) => x.fixing),
    session.value?.today ?? '',
  ),
)
const exhibitFileUrl = (exhibit: DisputeExhibit) =>
  exhibit.defendant
    ? defendantDocumentUrl(props.dispute, exhibit.defendant, exhibit.number)
    : caseDocumentUrl(props.dispute, exhibit.sm3 ?? '')
</script>

<template>
  <ul v-if="exhibits.length">
    <li v-for="(x, i) in exhibits" :key="i">
      <span class="soft">{{ x.defendant ? '被告' : '原告' }}</span>
      <div>
        <a :href="exhibitFileUrl(x)" target="_blank" rel="noopener">{{
          `${x.defendant?.exhibit ?? `证据 ${x.number}`}：${x.name}`
        }}</a>
        <p v-if="x.defendant" class="soft">
          {{ x.defendant.name }}{{ x.defendant.is_late ? '逾期' : '' }}提交{{
            x.purpose && `，称：${x.purpose}`
          }}
        </p>
        <PlaintiffResponse v-if="x.response" :court-case="dispute" :response="x.response" />
      </div>
      <div><RecordingTimeline v-if="x.fixing" :of="x.fixing" v-bind="axis" /></div>
      <StatusBadge :tone="exhibitVerificationBadge(x).tone" plain>{{
        exhibitVerificationBadge(x).short
      }}</StatusBadge>
    </li>
  </ul>
</template>

<style scoped>
ul {
  padding: 4px 18px;
  border: solid var(--line);
  border-width: 1px 0;
  background: var(--sunk);
}
li {
  display: grid;
  grid-template-columns: 28px minmax(0, 3fr) minmax(0, 2fr) 150px;
  align-items: center;
  gap: 12px;
  padding: 5px 0;
  font-size: 13px;
}
@media (max-width: 700px) {
  li {
    display: block;
  }
}
</style>
