<script setup lang="ts">
import type { Check } from 'verify-core'
import { computed } from 'vue'
import { recordingDelayDays, recordingDatesFromReport } from '../common/recording-time'
import StatusBadge, { type Tone } from '../common/StatusBadge.vue'
import TextWithUntranslatedNames from '../common/TextWithUntranslatedNames.vue'
import DisclosedValues from './DisclosedValues.vue'
import PolicyAndPageHashes from './PolicyAndPageHashes.vue'
import { useTranslations } from './language'
import { memberDisplayName } from './member-names'
import { describeChangedFields } from './scanned-fields'
import { escapeInvisible } from './escape-invisible'
import { hasCertificatePassed, type VerifiedCertificate } from './verify/verify_files'
import { TOO_OLD } from './verify/classify_files'
import {
  describeBadPdfSignature,
  isReportSelfSigned,
  lacksOnlyWitness,
  provenTimeForDisplay,
  recordingDelayMsIfLate,
} from './verify/report_summary'

/** The result for one certificate: the verdict, the checks made, and what is not proven. */
const props = defineProps<{ judged: VerifiedCertificate }>()
defineEmits<{ servedPolicy: [] }>()
const t = useTranslations(() => isReportSelfSigned(props.judged.report))
const TONES: Record<string, Tone> = {
  valid: 'ok',
  invalid: 'bad',
  incomplete: 'warn',
  passed: 'ok',
  failed: 'bad',
}

const report = computed(() => props.judged.report)
const files = computed(() =>
  Object.entries(report.value.disclosed).filter(([name]) => name.startsWith('file/')),
)
const missing = computed(() =>
  files.value
    .map(([, value]) => value as { name: string; sm3: string; sha256: string })
    .filter(
      (file) => !report.value.originals.some((o) => o.sm3 === file.sm3 && o.sha256 === file.sha256),
    )
    .map((file) => escapeInvisible(String(file.name))),
)

/**
 * Advice on what to do if the file cannot be verified in the form supplied. It does not mean that
 * the evidence is invalid.
 */
const remedy = computed(() => t.value.remedy(props.judged.reason ?? ''))
const altered = computed(() =>
  Object.keys(report.value.altered).map((name) =>
    escapeInvisible(t.value.fieldName(report.value.entry!.kind, name)),
  ),
)
/** One sentence for each correction, naming the changed value and the correcting record. */
const corrections = computed(() =>
  props.judged.corrections.map(({ id, field, value, reason }) => {
    const { kind } = report.value.entry!
    const isIt = (name: string) => name === field || t.value.fieldName(kind, name) === field
    const old = Object.entries(report.value.disclosed).find(([name]) => isIt(name))
    const was =
      typeof old?.[1] === 'string' ? escapeInvisible(describeChangedFields(old[1], value)) : null
    const is = value && escapeInvisible(describeChangedFields(value, old?.[1]))
    const name = old ? t.value.fieldName(kind, old[0]) : (field ?? '')
    return [
      ...(field && is ? [t.value.correctedTo(escapeInvisible(name), was, is)] : []),
      ...(reason ? [t.value.correctedWhy(escapeInvisible(reason))] : []),
      t.value.correctedBy(id),
    ].join(t.value.comma)
  }),
)
const unmatchedFiles = computed(() => report.value.strays.map(escapeInvisible))
const selfSigned = computed(() => report.value.self_signed)
const heading = computed(() => {
  const { result, failedCheck: check, reason } = props.judged
  if (remedy.value) return t.value.reason(reason!)
  if (result === 'invalid') return t.value.invalid[check! - 1]
  if (lacksOnlyWitness(props.judged)) return t.value.selfSigned.label
  if (selfSigned.value && report.value.files_missing === 0) return t.value.reason(reason!)
  if (result === 'incomplete') return t.value.incomplete(report.value.files_missing)
  return t.value.valid(
    t.value.date(provenTimeForDisplay(report.value)),
    t.value.thing(files.value.length),
  )
})
const says = computed(() => {
  const { result, failedCheck: check, reason } = props.judged
  const { entry, files_missing } = report.value
  if (reason === TOO_OLD) return t.value.tooOld
  if (props.judged.hasUncomparedFile)
    return t.value.uncomparedFiles(unmatchedFiles.value) + remedy.value
  if (remedy.value) return remedy.value
  if (altered.value.length > 0) return t.value.altered(altered.value) + t.value.nextStep(check!)
  if (result === 'invalid') return (check === 3 ? t.value.changed : '') + t.value.nextStep(check!)
  if (selfSigned.value && files_missing === 0) {
    const { signer, stated_time, lacks_only_witness } = selfSigned.value
    const says = t.value.selfSigned.says(escapeInvisible(signer), t.value.time(stated_time))
    return lacks_only_witness ? says : t.value.nextStep(5)
  }
  if (result === 'incomplete')
    return files_missing > 0 ? t.value.addFiles(missing.value) : t.value.addProof
  return t.value.existed(
    t.value.time(provenTimeForDisplay(report.value)),
    memberDisplayName(entry!.org),
  )
})

/** Returns what a passed check found, or the reason why a check did not pass. */
const describeCheckOutcome = ({ name, outcome, detail }: Check): string => {
  const { passed, reason, lag } = t.value
  if (outcome !== 'passed') return detail ? reason(detail) : ''
  const { disclosed, position, times } = report.value
  if (name === 'disclosures') return passed.disclosures(Object.keys(disclosed).length)
  if (name === 'files') return passed.files(files.value.length)
  if (name === 'inclusion') return passed.inclusion(position!.index)
  if (name === 'checkpoint')
    return passed.checkpoint(Object.keys(times.witnesses).map(memberDisplayName))
  if (name === 'times') return passed.times(lag(times.lag_recorded_ms ?? 0))
  return name === 'form' ? passed.form : ''
}
const checks = computed(() =>
  report.value.checks
    .filter(({ outcome }) => outcome !== 'not_reached')
    .map((check) => ({ ...check, says: describeCheckOutcome(check) })),
)
const recordingDates = computed(() => recordingDatesFromReport(report.value))
/**
 * Whether to state that the evidence was recorded on the day of the event. This also requires a
 * valid result and no unmatched file.
 */
const showsSameDayLabel = computed(
  () =>
    recordingDelayDays(recordingDates.value) === 0 &&
    props.judged.result === 'valid' &&
    !unmatchedFiles.value.length,
)
/** The submitter's own time is shown if it lies on an earlier day than the witnesses'. */
const earlierStatement = computed(() => {
  const { entry, proven_time } = report.value
  if (!entry || !proven_time) return []
  const recorded = Date.parse(entry.recorded_at) / 1000
  const isEarlier = recorded < proven_time && t.value.date(recorded) !== t.value.date(proven_time)
  return isEarlier ? [t.value.recordedEarlier(t.value.time(recorded))] : []
})
const timestampNote = computed(() => {
  const hasStamp = report.value.checks[6]?.detail !== 'no timestamp is attached'
  return selfSigned.value && hasStamp ? [t.value.selfSigned.stamp] : []
})
/** Caveats for the judge about evidence that passed: a bad PDF signature, or late recording. */
const remarks = computed(() => {
  if (!hasCertificatePassed(props.judged)) return []
  const [signature, late] = [
    describeBadPdfSignature(report.value),
    recordingDelayMsIfLate(report.value),
  ]
  return [
    ...(signature === undefined ? [] : [t.value.badSignature(escapeInvisible(signature))]),
    ...(recordingDates.value.fixed && recordingDelayDays(recordingDates.value) !== 0
      ? [t.value.fixed(recordingDates.value)]
      : []),
    ...(late === undefined ? [] : [t.value.late(t.value.lag(late))]),
    ...earlierStatement.value,
    ...timestampNote.value,
  ]
})
const now = computed(() => (void props.judged, Date.now() / 1000))
const printPage = () => window.print()
</script>

<template>
  <section class="answer">
    <p class="file" translate="no">{{ escapeInvisible(judged.path) }}</p>
    <h1>
      <StatusBadge v-if="remedy" tone="warn" plain>{{
        judged.hasUncomparedFile ? t.uncompared : t.unjudged
      }}</StatusBadge>
      <StatusBadge v-else-if="lacksOnlyWitness(judged)" tone="warn" plain>{{
        t.selfSigned.word
      }}</StatusBadge>
      <StatusBadge v-else :tone="TONES[judged.result]!" plain>{{
        t.result[judged.result]
      }}</StatusBadge>{{ heading }}
    </h1>
    <p><TextWithUntranslatedNames :text="says" /></p>
    <p v-for="correction in corrections" :key="correction" class="late">
      <b>{{ t.corrected }}</b> {{ correction }}{{ t.stop }}{{ t.between }}{{ t.correctedSays }}
    </p>
    <p v-if="unmatchedFiles.length > 0 && judged.result !== 'invalid'">
      <TextWithUntranslatedNames
        :text="t.strays(unmatchedFiles.slice(0, 5), Math.max(0, unmatchedFiles.length - 5))"
      />
    </p>
    <p v-if="showsSameDayLabel">{{ t.fixed(recordingDates) }}</p>
    <p v-for="remark in remarks" :key="remark" class="late">{{ remark }}</p>
    <p class="only-print">{{ t.printed(t.time(now)) }}</p>
  </section>
  <div v-if="!remedy" class="cols">
    <section>
      <h2>{{ t.checked }}</h2>
      <ol class="checks">
        <li v-for="c in checks" :key="c.check">
          <span class="n num">{{ c.check }}</span><b>{{ t.checkName(c.check) }}</b
          ><span class="soft"><TextWithUntranslatedNames :text="c.says" /></span
          ><StatusBadge
            :tone="TONES[c.outcome] ?? (c.outcome === 'incomplete' ? 'warn' : 'wait')"
            plain
            >{{
              selfSigned && c.name === 'checkpoint' ? t.selfSigned.outcome : t.outcome[c.outcome]
            }}</StatusBadge
          >
        </li>
        <li v-if="judged.failedCheck === 9">
          <span class="n num">9</span><b>{{ t.checkName(9) }}</b
          ><span class="soft">{{ t.reason(judged.reason!) }}</span
          ><StatusBadge tone="bad" plain>{{ t.outcome.failed }}</StatusBadge>
        </li>
      </ol>
      <p v-if="report.check !== null" class="note stop">{{ t.stopped(report.check) }}</p>
      <DisclosedValues :report="report" :result="judged.result" />
    </section>
    <aside>
      <section class="limits">
        <h2>{{ t.limits }}</h2>
        <ul>
          <li v-for="x in t.limit" :key="x">{{ x }}</li>
        </ul>
        <p>{{ t.judge }}</p>
      </section>
      <PolicyAndPageHashes
        :is-self-signed="isReportSelfSigned(report)"
        @served-policy="$emit('servedPolicy')"
      />
      <button class="print no-print" type="button" @click="printPage">{{ t.print }}</button>
    </aside>
  </div>
</template>

<style scoped>
.answer {
  margin: 32px 0 8px;
}
.file {
  color: var(--ink-2);
  font-size: 14px;
  overflow-wrap: anywhere;
}
.answer h1 {
  font-size: 27px;
  display: flex;
  gap: 0 14px;
  flex-wrap: wrap;
  margin: 2px 0 6px;
}
.answer h1 .mark {
  font-size: inherit;
  font-weight: 600;
  line-height: inherit;
}
.late {
  color: var(--warn);
}
.only-print {
  display: none;
}
.cols {
  display: grid;
  grid-template-columns: minmax(0, 1fr) 340px;
  gap: 48px;
}
h2 {
  margin: 28px 0 8px;
}
.checks li {
  display: grid;
  grid-template-columns: 28px 150px 1fr auto;
  gap: 0 8px;
  padding: 10px 0;
  border-top: 1px solid var(--line);
  align-items: baseline;
}
.checks .n {
  color: var(--ink-3);
}
.checks b {
  font-weight: 500;
}
.stop {
  padding-top: 10px;
  border-top: 1px solid var(--line);
  font-size: 13px;
}
.limits {
  padding: 16px 20px;
  margin-top: 28px;
  border: 1px solid var(--line-strong);
  border-radius: 6px;
}
.limits h2 {
  margin: 0 0 6px;
}
.limits li {
  padding: 3px 0 3px 16px;
  position: relative;
}
.limits li::before {
  content: '';
  position: absolute;
  left: 0;
  top: 15px;
  width: 8px;
  height: 2px;
  background: var(--ink-3);
  print-color-adjust: exact;
}
.limits p {
  margin-top: 8px;
  color: var(--ink-2);
  font-size: 14px;
}
.print {
  margin-top: 20px;
  width: 100%;
  min-height: 44px;
  border: 1px solid var(--brand);
  border-radius: 4px;
  background: none;
  color: var(--brand);
  cursor: pointer;
}
@media (max-width: 800px) {
  .cols {
    grid-template-columns: minmax(0, 1fr);
    gap: 8px;
  }
  .checks li {
    grid-template-columns: 24px 1fr auto;
  }
  .checks .soft {
    grid-column: 2 / -1;
    grid-row: 2;
  }
  .answer h1 {
    font-size: 22px;
  }
}
@media print {
  .cols {
    grid-template-columns: minmax(0, 1fr) 62mm;
    gap: 8mm;
  }
  .only-print {
    display: block;
  }
}
</style>
