<script setup lang="ts">
import type { Report, Result } from 'verify-core'
import { kinds } from 'virtual:verifier-texts'
import { computed } from 'vue'
import { formatYuan } from '../common/format'
import { useTranslations } from './language'
import { memberDisplayName } from './member-names'
import { scannedFieldsInDisclosure } from './scanned-fields'
import { escapeInvisible } from './escape-invisible'

/** Shows a certificate's disclosed values as recorded. None is shown for a failed certificate. */
const props = defineProps<{ report: Report; result: Result }>()
const t = useTranslations()

interface DisclosedFileInfo {
  name: string
  size: number
  sm3: string
  sha256: string
}
const toEscapedText = (value: unknown) =>
  escapeInvisible(typeof value === 'string' ? value : JSON.stringify(value))
/** Formats a value, as in 120000.00 → 120,000.00 元. A malformed value is left unchanged. */
const formatDisclosedValue = (field: string, text: string): string => {
  // A signature's time is declared as free text, because a signer may write anything there. Format
  // it like any other timestamp if it is a valid one.
  if (field === 'signature.time') return formatDisclosedValue('occurred_at', text)
  const type = kinds[props.report.entry!.kind]?.types[field] ?? kinds.common?.types[field]
  if (type === 'money' && /^-?\d+\.\d\d$/.test(text)) return t.value.money(formatYuan(text))
  if (type === 'rate' && /^\d+(\.\d+)?$/.test(text)) return `${text}%`
  const isDay = type === 'date' && /^\d{4}-\d\d-\d\d$/.test(text)
  const isTime = type === 'time' && /T\d\d:\d\d:\d\d(\.0+)?\+08:00$/.test(text)
  const seconds = Date.parse(isDay ? `${text}T00:00:00+08:00` : text) / 1000
  if (isDay && seconds) return t.value.date(seconds)
  if (isTime && seconds) return t.value.time(seconds)
  return text
}
const rows = computed(() =>
  Object.entries(props.report.disclosed).map(([name, value]) => ({
    name,
    label: escapeInvisible(t.value.fieldName(props.report.entry!.kind, name)),
    file: name.startsWith('file/') ? (value as DisclosedFileInfo) : undefined,
    parts: scannedFieldsInDisclosure(props.report.entry!.kind, name, value),
    text: formatDisclosedValue(name, toEscapedText(value)),
  })),
)
</script>

<template>
  <template v-if="report.entry">
    <h2>{{ t.recorded }}</h2>
    <p v-if="result === 'invalid'" class="soft">{{ t.notShown }}</p>
    <template v-else>
      <p class="note">{{ rows.length > 0 ? t.recordedSays : t.noneDisclosed }}</p>
      <dl>
        <template v-for="row in rows" :key="row.name">
          <dt>{{ row.label }}</dt>
          <dd v-if="row.file" translate="no">
            {{ escapeInvisible(String(row.file.name)) }}
            <span class="note">{{ t.fileSays(row.file.size) }}</span>
            <span class="mono digest">SM3 {{ row.file.sm3 }}</span>
            <span class="mono digest">SHA-256 {{ row.file.sha256 }}</span>
          </dd>
          <dd v-else-if="row.parts.length > 0">
            <dl class="parts" translate="no">
              <template v-for="[name, text] in row.parts" :key="name">
                <dt>{{ escapeInvisible(name) }}</dt>
                <dd>{{ escapeInvisible(text) }}</dd>
              </template>
            </dl>
          </dd>
          <dd v-else translate="no">{{ row.text }}</dd>
        </template>
        <dt>{{ t.kind }}</dt>
        <dd>{{ t.kindName(report.entry.kind) }}</dd>
        <dt>{{ t.org }}</dt>
        <dd translate="no">
          {{ escapeInvisible(report.self_signed?.signer ?? memberDisplayName(report.entry.org)) }}
        </dd>
        <dt>{{ t.id }}</dt>
        <dd class="mono" translate="no">{{ report.entry.id }}</dd>
        <dt>{{ t.fingerprint }}</dt>
        <dd class="mono" translate="no">{{ report.entry.fingerprint }}</dd>
      </dl>
    </template>
  </template>
</template>

<style scoped>
h2 {
  margin: 28px 0 4px;
}
.note {
  font-size: 13px;
}
dl {
  display: grid;
  grid-template-columns: 178px minmax(0, 1fr);
  margin-top: 8px;
}
dt,
dd {
  padding: 8px 8px 8px 0;
  border-top: 1px solid var(--line);
  overflow-wrap: anywhere;
}
dt {
  color: var(--ink-2);
}
.parts {
  grid-template-columns: fit-content(40%) minmax(0, 1fr);
  margin: 0;
}
.parts > * {
  padding: 0 12px 4px 0;
  border: 0;
}
.digest {
  display: block;
  color: var(--ink-2);
}
@media (max-width: 800px) {
  dl {
    grid-template-columns: 104px minmax(0, 1fr);
  }
}
@media print {
  dt,
  dd {
    padding: 3px 8px 3px 0;
  }
}
</style>
