<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import TextWithUntranslatedNames from '../common/TextWithUntranslatedNames.vue'
import type { components } from '../api/open'
import { rateLimitMessage } from './server-busy'
import { open } from './client'
import { useTranslations } from './language'
import { parseLookupCode } from './fingerprint-lookup-code'
import { memberDisplayName, selfSigner } from './member-names'

type ChainEntryLocation = components['schemas']['Place']

/** Looks up whether a fingerprint is on the chain. The result reveals nothing about the content. */
const props = defineProps<{ code?: string; photo?: File }>()
const emit = defineEmits<{ leads: [isLeading: boolean] }>()
const translations = useTranslations()
const t = computed(() => translations.value.chainWords)
const route = useRoute()
const text = ref('')
const found = ref<ChainEntryLocation[]>()
const busy = ref('')
const isAsking = ref(false)
const problem = ref<
  'findId' | 'findBad' | 'findNone' | 'findFailed' | 'findReading' | 'findUnread'
>()

const lookUpFingerprint = async () => {
  const typed = text.value.replace(/\s/g, '')
  found.value = problem.value = undefined
  busy.value = ''
  if (/^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i.test(typed)) return (problem.value = 'findId')
  const asked = parseLookupCode(typed)
  if (!asked) return (problem.value = 'findBad')
  isAsking.value = true
  const answer = await open
    .GET('/open/api/entries', { params: { query: { fingerprint: asked } } })
    .catch(() => undefined)
  const data = answer?.data
  isAsking.value = false
  busy.value = rateLimitMessage(answer)
  if (!data) problem.value = answer?.response.status === 400 ? 'findBad' : 'findFailed'
  else if (data.entries.length === 0) problem.value = 'findNone'
  else found.value = data.entries
}
watch(
  () => [props.code, props.photo] as const,
  async ([code, photo]) => {
    found.value = undefined
    busy.value = ''
    problem.value = photo && 'findReading'
    const read = photo
      ? await import('./qr-reader').then((m) => m.readQrLookupCode(photo)).catch(() => undefined)
      : code
    if (photo !== props.photo) return
    text.value = read ?? ''
    if (read) await lookUpFingerprint()
    else if (photo) problem.value = 'findUnread'
  },
  { immediate: true },
)
const entryKindLabel = (entry?: ChainEntryLocation) => entry?.kind && t.value.findKinds[entry.kind]
/** If the user supplied a photograph, the result for its QR code becomes the page's headline. */
const headline = computed(() => {
  if (!props.photo) return ''
  if (found.value) return t.value.findHeadline(entryKindLabel(found.value[0]))
  return problem.value === 'findNone' ? t.value.findNoneHeadline : ''
})
watch(
  () => !!headline.value || problem.value === 'findReading' || isAsking.value,
  (isLeading) => emit('leads', isLeading),
  { immediate: true },
)
const describeProvenTime = (entry: ChainEntryLocation) => {
  const { time, selfSigned, comma } = translations.value
  if (entry.time === 0) return t.value.findWaits
  if (entry.is_self_signed) return selfSigned.label + comma + selfSigned.stated(time(entry.time))
  return t.value[entry.is_first ? 'findBy' : 'findByLater'](time(entry.time))
}
const describeChainEntry = (entry: ChainEntryLocation) =>
  [
    t.value.findAt(entry.index, selfSigner.value || memberDisplayName(entry.org)),
    entry.witnesses?.length ? t.value.findWitnesses(entry.witnesses.map(memberDisplayName)) : '',
    entry.corrected_by === null ? '' : t.value.findCorrected(entry.corrected_by),
  ]
    .filter(Boolean)
    .join(translations.value.comma)
</script>

<template>
  <form class="find no-print" role="search" @submit.prevent="lookUpFingerprint">
    <h1 v-if="headline">{{ headline }}</h1>
    <div class="ask" :class="{ last: headline }">
      <label for="fingerprint">{{ t.find }}</label>
      <div class="row">
        <input
          id="fingerprint"
          v-model="text"
          class="mono"
          :placeholder="t.findHint"
          autocomplete="off"
          spellcheck="false"
        /><button type="submit">{{ t.findGo }}</button>
      </div>
    </div>
    <div role="status" class="answer">
      <p v-if="problem">{{ busy || t[problem] }}</p>
      <template v-for="x in found" :key="x.index">
        <p :class="{ lead: x.is_first && x.time }">{{ t.findFound }}{{ describeProvenTime(x) }}</p>
        <p v-if="x.kind && !headline">
          {{ t.findKind(t.findKinds[x.kind]) }}{{ translations.stop }}
        </p>
        <p><TextWithUntranslatedNames :text="describeChainEntry(x) + translations.stop" /></p>
      </template>
    </div>
    <template v-if="route.path === '/verify'">
      <p v-if="found && !found[0]!.kind" class="note">{{ t.findNoKind }}</p>
      <p v-if="found" :class="photo ? 'unchecked' : 'note'">
        {{ photo ? t.findPhotoUnchecked : '' }}{{ t.findNoProof }}
      </p>
    </template>
    <p v-else class="note">
      {{ t.findNote
      }}<RouterLink :to="{ path: '/verify', query: route.query }">{{ t.findVerify }}</RouterLink
      >{{ translations.stop }}
    </p>
  </form>
</template>

<style scoped>
label {
  font-weight: 600;
  display: block;
  margin-bottom: 6px;
}
.find {
  display: flex;
  flex-direction: column;
}
h1 {
  font-size: 27px;
}
.last {
  order: 1;
  margin-top: 24px;
}
.unchecked {
  margin-top: 10px;
}
.row {
  display: flex;
  max-width: 720px;
}
input {
  flex: 1;
  min-width: 0;
  height: 44px;
  padding: 0 12px;
  border: 1px solid var(--line-strong);
  border-right: 0;
  border-radius: 4px 0 0 4px;
  font-size: 14px;
  color: var(--ink);
}
input::placeholder {
  color: var(--ink-3);
}
button {
  height: 44px;
  padding: 0 24px;
  border: 0;
  border-radius: 0 4px 4px 0;
  background: var(--brand);
  color: #fff;
  cursor: pointer;
}
.answer p {
  margin-top: 10px;
}
.lead {
  font-size: 20px;
  word-break: keep-all;
  font-weight: 600;
}
.note {
  margin-top: 6px;
  font-size: 13px;
}
</style>
