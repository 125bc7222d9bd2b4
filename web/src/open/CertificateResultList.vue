<script setup lang="ts">
import type { Result } from 'verify-core'
import { computed, ref } from 'vue'
import {
  isBindingOfScans,
  timelineDateRange,
  recordingDatesFromReport,
  todayInBeijing,
} from '../common/recording-time'
import StatusBadge, { type Tone } from '../common/StatusBadge.vue'
import RecordingTimeline from '../common/RecordingTimeline.vue'
import { useVirtualScroll } from '../common/virtual-scroll'
import OriginalFileDownloads from './OriginalFileDownloads.vue'
import { useTranslations } from './language'
import { escapeInvisible } from './escape-invisible'
import type { EntryConflictOrGap } from './verify/compare_entries'
import type { DroppedFile } from './verify/dropped_files'
import {
  hasCertificatePassed,
  type VerifiedCertificate,
  type VerificationSummary,
} from './verify/verify_files'
import {
  describeBadPdfSignature,
  lacksOnlyWitness,
  provenTimeForDisplay,
  recordingDelayMsIfLate,
} from './verify/report_summary'

/**
 * This component lists the results for several certificates, one row each, with problems first.
 * `embedded` is set if they came from a self-checking HTML file; each row then also shows a
 * timeline and download links for the originals.
 */
const props = defineProps<{ judgement: VerificationSummary; embedded?: DroppedFile[] }>()
defineEmits<{ open: [at: number] }>()
const t = useTranslations()
const TONES: Record<Result, Tone> = { valid: 'ok', invalid: 'bad', incomplete: 'warn' }
const ORDER: Result[] = ['invalid', 'incomplete', 'valid']

const certificatePathAt = (index: number) =>
  escapeInvisible(props.judgement.certificates[index]!.path)
/**
 * The certificates to count, one for each record. A record that was supplied both as a certificate
 * and as an evidence package counts once, with its worse result.
 */
const records = computed(() => {
  const seen = new Set<string>()
  return rows.value
    .map(({ one }) => one)
    .filter(({ report, result }) => {
      const key = result === 'invalid' ? undefined : report.entry?.fingerprint
      return key === undefined || (!seen.has(key) && seen.add(key))
    })
})
const countRecords = (is: (one: VerifiedCertificate) => boolean) => records.value.filter(is).length
/**
 * Whether the file could not be verified at all, for example because it was saved incorrectly. Such
 * a file is not labelled invalid; that label is reserved for altered evidence.
 */
const couldNotBeVerified = (certificate: VerifiedCertificate) =>
  !hasCertificatePassed(certificate) && t.value.remedy(certificate.reason ?? '') !== undefined
const verdict = computed((): { tone: Tone; word: string; says: string } => {
  const { result, mayHaveAlteredOriginal } = props.judgement
  const of = records.value.length
  const unjudged = countRecords(couldNotBeVerified)
  const altered = countRecords((one) => !hasCertificatePassed(one)) - unjudged
  const said = (says: string) => ({ tone: TONES[result], word: t.value.result[result], says })
  if (result === 'valid') return said(t.value.severalValid(of))
  if (result === 'incomplete' && countRecords(lacksOnlyWitness) === of)
    return { tone: 'warn', word: t.value.selfSigned.word, says: t.value.selfSigned.several(of) }
  if (result === 'incomplete')
    return said(
      t.value.severalIncomplete(
        countRecords((one) => one.result === result),
        of,
      ),
    )
  if (altered > 0 || mayHaveAlteredOriginal)
    return said(
      t.value.severalInvalid(altered, of) + (unjudged > 0 ? t.value.andUnjudged(unjudged) : ''),
    )
  return unjudged > 0
    ? { tone: 'warn', word: t.value.unjudged, says: t.value.severalUnjudged(unjudged, of) }
    : { tone: 'warn', word: t.value.uncompared, says: t.value.severalUncompared(of) }
})
const byName = new Intl.Collator('zh', { numeric: true }).compare
const rows = computed(() =>
  props.judgement.certificates
    .map((one, at) => ({ one, at }))
    .sort(
      (a, b) =>
        ORDER.indexOf(a.one.result) - ORDER.indexOf(b.one.result) || byName(a.one.path, b.one.path),
    ),
)
const isRecordedLate = (certificate: VerifiedCertificate) =>
  hasCertificatePassed(certificate) && recordingDelayMsIfLate(certificate.report) !== undefined
/**
 * Whether the certificate is for a court exhibit that the bank generated from other records. Only
 * the court holds those records, and it treats the exhibit as recorded late if they were.
 */
const isExhibitMadeFromRecords = (certificate: VerifiedCertificate) =>
  hasCertificatePassed(certificate) &&
  certificate.report.entry?.kind === 'case.exhibit' &&
  certificate.report.disclosed.records_n !== '0' &&
  !isBindingOfScans(certificate.report)
const made = computed(() => {
  const n = countRecords(isExhibitMadeFromRecords)
  return n > 0 ? [{ tone: 'warn' as const, says: t.value.severalMade(n) }] : []
})
/** The most file names to list in the note about files that match no certificate. */
const FILE_NAMES_MAX = 5
const unmatchedFileNotes = computed(() => {
  const names = props.judgement.unmatchedFiles.map(escapeInvisible)
  const says = t.value.strays(
    names.slice(0, FILE_NAMES_MAX),
    Math.max(0, names.length - FILE_NAMES_MAX),
  )
  return names.length > 0 ? [{ tone: 'warn' as const, says }] : []
})
/** The most notes to show, including those on conflicts between certificates. */
const NOTES_MAX = 20
const late = computed(() => {
  const n = countRecords(isRecordedLate)
  return n > 0
    ? [
        {
          tone: 'warn' as const,
          says: t.value.severalLate(n, countRecords(isExhibitMadeFromRecords) > 0),
        },
      ]
    : []
})
/**
 * A note that some records of the same loans were not supplied, which does not affect the supplied
 * ones. Gaps next to a defendant's exhibit are ignored, because its sequence number counts a
 * court's records and not a loan's.
 */
const missingRecordNotes = computed(() => {
  const entryOf = (gap: EntryConflictOrGap) =>
    props.judgement.certificates[gap.certificates[0]!]!.report.entry!
  const gaps = props.judgement.findings.filter(
    (one) => one.kind === 'missing' && entryOf(one).kind !== 'party.exhibit',
  )
  const n = gaps.reduce(
    (sum, { firstMissingSeq: from, lastMissingSeq: to }) => sum + to! - from! + 1,
    0,
  )
  const matters = new Set(gaps.map((gap) => entryOf(gap).matter)).size
  return n > 0 ? [{ tone: 'wait' as const, says: t.value.absent(n, matters) }] : []
})
const copies = computed(() => {
  const n = props.judgement.certificates.length - records.value.length
  return n > 0 ? [{ tone: 'wait' as const, says: t.value.copies(n) }] : []
})
const notes = computed((): { tone: Tone; says: string }[] => [
  ...props.judgement.findings
    .filter(({ kind }) => kind === 'conflict')
    .map((f) => ({
      tone: 'bad' as const,
      says: t.value.conflict(t.value.reason(f.reason), f.certificates.map(certificatePathAt)),
    })),
  ...unmatchedFileNotes.value,
  ...late.value,
  ...made.value,
  ...missingRecordNotes.value,
  ...copies.value,
])

const certificateDisplayName = ({ path }: VerifiedCertificate) =>
  escapeInvisible(props.embedded ? path.replace(/\.gzcert$/, '') : path)
const recordingDatesIfValid = (certificate: VerifiedCertificate) =>
  certificate.result === 'valid' ? recordingDatesFromReport(certificate.report) : undefined
const axis = computed(() =>
  timelineDateRange(props.judgement.certificates.map(recordingDatesIfValid), todayInBeijing()),
)
const columns = computed(() => (props.embedded ? 5 : 3))

const ROW = 42
const body = ref<HTMLElement>()
const { shown: visible, before, after } = useVirtualScroll(rows, ROW, body)
const summarizeResult = (certificate: VerifiedCertificate) => {
  const { report, result, reason } = certificate
  const altered = Object.keys(report.altered).map((field) =>
    escapeInvisible(t.value.fieldName(report.entry!.kind, field)),
  )
  return [
    ...(isExhibitMadeFromRecords(certificate)
      ? [t.value.isMade]
      : report.entry && hasCertificatePassed(certificate)
        ? [escapeInvisible(t.value.kindName(report.entry.kind))]
        : []),
    result === 'valid'
      ? t.value.time(provenTimeForDisplay(report))
      : [t.value.reason(reason ?? ''), ...altered].join(t.value.colon),
    ...(certificate.corrections.length > 0 ? [t.value.corrected] : []),
    ...(hasCertificatePassed(certificate) && describeBadPdfSignature(report) !== undefined
      ? [t.value.isBadSignature]
      : []),
    ...(isRecordedLate(certificate) ? [t.value.isLate] : []),
  ].join(t.value.comma)
}
</script>

<template>
  <section class="all">
    <h1>
      <StatusBadge :tone="verdict.tone" plain>{{ verdict.word }}</StatusBadge>
      {{ verdict.says }}
    </h1>
    <ul v-if="notes.length > 0" class="findings">
      <li v-for="note in notes.slice(0, NOTES_MAX)" :key="note.says">
        <StatusBadge :tone="note.tone" plain>{{ note.says }}</StatusBadge>
      </li>
      <li v-if="notes.length > NOTES_MAX" class="soft">
        {{ t.moreNotes(notes.length - NOTES_MAX) }}
      </li>
    </ul>
    <table>
      <thead>
        <tr>
          <th>{{ t.certificate }}</th>
          <th class="answer">{{ t.answer }}</th>
          <th class="says">{{ t.kindAndTime }}</th>
          <template v-if="embedded">
            <th class="line">{{ t.provedTime }}</th>
            <th class="save">{{ t.original }}</th>
          </template>
        </tr>
      </thead>
      <tbody ref="body">
        <tr v-if="before > 0" aria-hidden="true">
          <td :colspan="columns" :style="{ height: `${before}px` }" />
        </tr>
        <tr v-for="{ one, at } in visible" :key="at">
          <td>
            <button
              type="button"
              translate="no"
              :aria-label="t.open(certificateDisplayName(one))"
              @click="$emit('open', at)"
            >
              {{ certificateDisplayName(one) }}
            </button>
          </td>
          <td>
            <StatusBadge v-if="couldNotBeVerified(one)" tone="warn" plain>{{
              t.unjudged
            }}</StatusBadge>
            <StatusBadge v-else-if="one.hasUncomparedFile" tone="warn" plain>{{
              t.uncompared
            }}</StatusBadge>
            <StatusBadge v-else-if="lacksOnlyWitness(one)" tone="warn" plain>{{
              t.selfSigned.word
            }}</StatusBadge>
            <StatusBadge v-else :tone="TONES[one.result]" plain>{{
              t.result[one.result]
            }}</StatusBadge>
          </td>
          <td class="soft says">{{ summarizeResult(one) }}</td>
          <template v-if="embedded">
            <td class="line">
              <RecordingTimeline
                v-if="recordingDatesIfValid(one)"
                :of="recordingDatesIfValid(one)!"
                v-bind="axis"
              />
            </td>
            <td><OriginalFileDownloads :judged="one" :embedded="embedded" is-short /></td>
          </template>
        </tr>
        <tr v-if="after > 0" aria-hidden="true">
          <td :colspan="columns" :style="{ height: `${after}px` }" />
        </tr>
      </tbody>
    </table>
  </section>
</template>

<style scoped>
.all {
  margin-top: 32px;
}
h1 {
  font-size: 27px;
  display: flex;
  flex-wrap: wrap;
  gap: 0 14px;
  margin-bottom: 12px;
}
h1 .mark {
  font-size: inherit;
  font-weight: 600;
  line-height: inherit;
}
.findings {
  margin-bottom: 12px;
}
.findings .mark {
  white-space: normal;
  overflow-wrap: anywhere;
}
table {
  font-size: 14px;
  table-layout: fixed;
}
.answer {
  width: 120px;
}
th.line {
  width: 130px;
}
th.save {
  width: 56px;
}
th.says {
  width: 42%;
}
th {
  color: var(--ink-3);
  font-size: 13px;
}
th,
td {
  height: 42px;
  padding: 0 16px 0 0;
  border-bottom: 1px solid var(--line);
  overflow: hidden;
  white-space: nowrap;
  text-overflow: ellipsis;
}
button {
  max-width: 100%;
  overflow: hidden;
  text-overflow: ellipsis;
  padding: 0;
  border: 0;
  background: none;
  color: var(--brand);
  text-align: left;
  text-decoration: underline;
  text-decoration-thickness: 1px;
  text-underline-offset: 3px;
  cursor: pointer;
}
@media (max-width: 600px) {
  h1 {
    font-size: 22px;
  }
  .says,
  .line {
    display: none;
  }
  .answer {
    width: 96px;
  }
}
</style>
