<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import type { components } from '../api/open'
import { open } from './client'
import { useWords } from './language'
import { lookupCodeOf } from './lookup-code'
import { memberName } from './names'

type Place = components['schemas']['Place']

/** Is a fingerprint on the chain? The answer says no more than that. */
const props = defineProps<{ code?: string; photo?: File }>()
const words = useWords()
const t = computed(() => words.value.chainWords)
const route = useRoute()
const text = ref('')
const found = ref<Place[]>()
const problem = ref<
  'findId' | 'findBad' | 'findNone' | 'findFailed' | 'findReading' | 'findUnread'
>()

const find = async () => {
  const typed = text.value.replace(/\s/g, '')
  found.value = problem.value = undefined
  if (/^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i.test(typed)) return (problem.value = 'findId')
  const asked = lookupCodeOf(typed)
  if (!asked) return (problem.value = 'findBad')
  const { data, response } = await open
    .GET('/open/api/entries', { params: { query: { fingerprint: asked } } })
    .catch(() => ({ data: undefined, response: undefined }))
  if (!data) problem.value = response?.status === 400 ? 'findBad' : 'findFailed'
  else if (data.entries.length === 0) problem.value = 'findNone'
  else found.value = data.entries
}
watch(
  () => [props.code, props.photo] as const,
  async ([code, photo]) => {
    found.value = undefined
    problem.value = photo && 'findReading'
    const read = photo
      ? await import('./qr-reader').then((m) => m.readLookupCode(photo)).catch(() => undefined)
      : code
    if (photo !== props.photo) return
    text.value = read ?? ''
    if (read) await find()
    else if (photo) problem.value = 'findUnread'
  },
  { immediate: true },
)
const when = (x: Place) =>
  x.time === 0
    ? t.value.findWaits
    : t.value[x.is_first ? 'findBy' : 'findByLater'](words.value.time(x.time))
const details = (x: Place) =>
  [
    t.value.findAt(x.index, memberName(x.org)),
    x.witnesses?.length ? t.value.findWitnesses(x.witnesses.map(memberName)) : '',
    x.corrected_by === null ? '' : t.value.findCorrected(x.corrected_by),
  ]
    .filter(Boolean)
    .join(words.value.comma)
</script>

<template>
  <form class="find no-print" role="search" @submit.prevent="find">
    <label for="fingerprint">{{ t.find }}</label>
    <div>
      <input
        id="fingerprint"
        v-model="text"
        class="mono"
        :placeholder="t.findHint"
        autocomplete="off"
        spellcheck="false"
      /><button type="submit">{{ t.findGo }}</button>
    </div>
    <div role="status" class="answer">
      <p v-if="problem">{{ t[problem] }}</p>
      <template v-for="x in found" :key="x.index">
        <p :class="{ lead: x.is_first && x.time }">{{ t.findFound }}{{ when(x) }}</p>
        <p>{{ details(x) }}{{ words.stop }}</p>
      </template>
    </div>
    <template v-if="route.path === '/verify'">
      <p v-if="found" class="note">{{ t.findNoProof }}</p>
    </template>
    <p v-else class="note">
      {{ t.findNote
      }}<RouterLink :to="{ path: '/verify', query: route.query }">{{ t.findVerify }}</RouterLink
      >{{ words.stop }}
    </p>
  </form>
</template>

<style scoped>
label {
  font-weight: 600;
  display: block;
  margin-bottom: 6px;
}
.find > div:first-of-type {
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
