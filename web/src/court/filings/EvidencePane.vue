<script setup lang="ts">
import { computed } from 'vue'
import {
  isMadeForSuit,
  timelineDateRange,
  describeRecordingDelay,
  recordingDelayBadge,
} from '../../common/recording-time'
import { longDate } from '../../common/format'
import StatusBadge, { type Tone } from '../../common/StatusBadge.vue'
import { session } from '../../common/session'
import RecordingTimeline from '../../common/RecordingTimeline.vue'
import type { Exhibit, FilingReviewData } from './filing-review'

/**
 * Lists a filing's evidence with the results of the court's own verification. Verification results
 * reported by the bank are not used.
 */
const props = defineProps<{
  filing: FilingReviewData
  highlighted: Set<Exhibit>
  fileUrl: (sm3: string) => string
}>()
defineEmits<{ pick: [item: Exhibit] }>()
const TONES: Record<string, Tone> = { uncertified: 'warn', pending: 'info' }
const isEvidenceUnaltered = (verificationResult: string) =>
  verificationResult === 'matches' || verificationResult === 'late'

/**
 * Returns the badge for an exhibit's verification result. For an unaltered file it shows how long
 * after the event the file was recorded as evidence, and never just "matches".
 */
const exhibitVerificationBadge = (exhibit: Exhibit): { tone: Tone; short: string } => {
  if (!isEvidenceUnaltered(exhibit.result))
    return { tone: TONES[exhibit.result] ?? 'bad', short: exhibit.result_label }
  return exhibit.fixing
    ? recordingDelayBadge(exhibit.fixing)
    : { tone: 'wait', short: '暂无法核对' }
}
const items = computed(() =>
  props.filing.evidence.map((e) => ({
    e,
    mark: exhibitVerificationBadge(e),
    fixing: isEvidenceUnaltered(e.result) ? e.fixing : undefined,
  })),
)
const importedCount = computed(() => items.value.filter((item) => item.fixing?.is_imported).length)
const axis = computed(() =>
  timelineDateRange(
    items.value.map((item) => item.fixing),
    session.value?.today ?? '',
  ),
)
type ExhibitSourceRecord = NonNullable<Exhibit['records']>[number]
const recordVerificationBadge = (record: ExhibitSourceRecord): { tone: Tone; short: string } =>
  isEvidenceUnaltered(record.result)
    ? record.kind === 'evidence.correction'
      ? { tone: 'wait', short: '事后更正' }
      : recordingDelayBadge(record)
    : {
        tone: TONES[record.result] ?? 'bad',
        short: record.result === 'pending' ? '尚未核验' : '未通过核验',
      }
const formatDateOrFallback = (day: string | undefined, fallback: string) =>
  day ? longDate(day) : fallback
/**
 * The indentation level of a line in an exhibit's verification report, which is plain text with two
 * spaces for each level.
 */
const reportLineIndentLevel = (line: string) => Math.min(3, line.search(/\S/) / 2)
</script>

<template>
  <p v-if="!filing.evidence.length" class="note how">未提交证据。登记立案不以证据齐全为条件。</p>
  <p v-else class="note how no-print">
    <a :href="fileUrl('report.pdf')" target="_blank" rel="noopener">证据核验报告</a>
    <a
      v-if="filing.kind === 'first_instance'"
      class="whole"
      :href="fileUrl('case.html')"
      :download="`${filing.case_number ?? filing.reference}案件材料.html`"
      >下载全部材料和证书</a
    >
  </p>
  <p v-if="importedCount" class="imported">
    {{ importedCount }}
    份证据系原告事后从表格或扫描件导入，或依据导入的记录制作。存证不能证明其此前的状态，真实性须结合原件、原始账目审查。
  </p>
  <ol v-if="filing.evidence.length">
    <li
      v-for="{ e, mark, fixing } in items"
      :key="e.number"
      :class="{ lit: highlighted.has(e) }"
      @click="$emit('pick', e)"
    >
      <span class="num soft">{{ e.number }}</span>
      <div>
        <a v-if="e.sm3" :href="fileUrl(e.sm3)" target="_blank" rel="noopener">{{ e.name }}</a>
        <b v-else>{{ e.name }}</b>
        <p v-if="e.proves">原告所称证明目的：{{ e.proves }}</p>
      </div>
      <StatusBadge :tone="mark.tone" plain>{{ mark.short }}</StatusBadge>
      <p v-if="fixing?.is_imported" class="when">
        {{ formatDateOrFallback(fixing.fixed, '') }}存证
      </p>
      <div v-else-if="fixing" class="when">
        <RecordingTimeline :of="fixing" v-bind="axis" />
        <p v-if="!fixing.basis || mark.tone === 'ok'" class="days">
          <span>{{
            isMadeForSuit(fixing)
              ? '为起诉制作'
              : `发生 ${formatDateOrFallback(fixing.happened, '未载明')}`
          }}</span><span
            >{{ fixing.is_bound ? '合订' : '存证' }}
            {{ formatDateOrFallback(fixing.fixed, '') }}，此后一致</span
          >
        </p>
        <p v-if="mark.tone !== 'ok'" class="says" :class="mark.tone">
          {{ describeRecordingDelay(fixing) }}
        </p>
      </div>
      <p v-else-if="e.original_fixed" class="when says">
        存证的是另一份文件，存证于{{ longDate(e.original_fixed) }}。
      </p>
      <p v-else-if="e.result === 'uncertified'" class="when says">
        {{ describeRecordingDelay({}) }}
      </p>
      <details v-if="e.records?.length" @click.stop>
        <summary v-if="fixing?.is_bound">查看合订前的扫描件</summary>
        <summary v-else>已提交的 {{ e.records.length }} 条记录</summary>
        <p v-if="fixing?.is_bound">扫描件均与存证一致；合订本是否与其相同，请对照查看。</p>
        <p v-for="(r, i) in e.records" :key="i" class="record">
          <a v-if="r.scan" class="scan" :href="fileUrl(r.scan)" target="_blank" rel="noopener"
            >扫描件 {{ i + 1 }}（{{ formatDateOrFallback(r.happened, '日期未载明') }}）</a
          >
          <span v-else
            >{{ r.kind_label ?? '记录' }} {{ formatDateOrFallback(r.happened, '') }}</span
          >
          <StatusBadge :tone="recordVerificationBadge(r).tone" plain>{{
            recordVerificationBadge(r).short
          }}</StatusBadge>
        </p>
      </details>
      <details v-if="e.report" @click.stop>
        <summary>逐项结果</summary>
        <p
          v-for="(line, i) in e.report"
          :key="i"
          :class="`d${reportLineIndentLevel(line)}`"
          translate="no"
        >
          {{ line.trim() }}
        </p>
      </details>
    </li>
  </ol>
  <div class="limit note">
    <p v-if="importedCount < items.length">
      粗线：可证明未改动的期间。点线：无法证明的期间。细线：原始记录存证后的期间。
    </p>
    <p>“一致”仅表示存证后未改动，依据本院自有的链上副本核对。真实性、合法性、关联性由法庭认定。</p>
    <p>{{ filing.ledger_form }}</p>
    <template v-if="filing.unproved">
      <h3>核验不能证明的事项</h3>
      <p v-for="(line, i) in filing.unproved" :key="i">{{ line.trim() }}</p>
    </template>
  </div>
</template>

<style scoped>
.whole {
  margin-left: 16px;
}
.how {
  padding: 10px 14px;
}
.imported {
  padding: 0 14px 10px;
  border-bottom: 1px solid var(--line);
  color: var(--warn);
  font-size: 13px;
  line-height: 1.5;
}
li {
  display: grid;
  grid-template-columns: 20px minmax(0, 1fr) auto;
  gap: 4px;
  padding: 8px 14px;
  border-top: 1px solid #e8ecef;
  font-size: 13px;
  line-height: 1.5;
  cursor: pointer;
}
li:first-child {
  border-top: 0;
}
li a {
  color: var(--ink);
  font-weight: 500;
}
li a.scan {
  color: var(--brand);
  font-weight: normal;
}
li p {
  color: var(--ink-2);
  overflow-wrap: anywhere;
}
li > .mark {
  align-self: start;
  line-height: 20px;
}
.when {
  grid-column: 2 / -1;
  font-size: 12px;
}
.days,
.record {
  display: flex;
  flex-wrap: wrap;
  gap: 0 8px;
  justify-content: space-between;
}
.says.warn {
  color: var(--warn);
}
details {
  grid-column: 2 / -1;
  cursor: auto;
}
summary {
  width: max-content;
  color: var(--brand);
  font-size: 12px;
  cursor: pointer;
}
details p {
  font-size: 12px;
}
.d2 {
  padding-left: 12px;
}
.d3 {
  padding-left: 24px;
}
.lit {
  background: #fff7e0;
  box-shadow: inset 3px 0 #9a6700;
}
.limit {
  padding: 10px 14px;
  border-top: 1px solid var(--line);
}
.limit h3 {
  margin-top: 6px;
  font-size: 12px;
}
</style>
