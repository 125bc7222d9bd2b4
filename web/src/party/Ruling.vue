<script setup lang="ts">
import { computed } from 'vue'
import { NoBreak } from '../common/NoBreak'
import { rulingTitle, explainRulingEffects } from '../phone/ruling-text'
import AppealPrompt from './AppealPrompt.vue'
import type { Schemas } from './client'
import DownloadButton from './DownloadButton.vue'
import { currentDefendantApiUrl, served, who } from './suit'

/**
 * This component shows a court ruling, or the judge's decision on a defendant's request. If `leads`
 * is true, it is the page's main card and also explains the ruling's effects.
 */
const props = defineProps<{ ruling: Schemas['Ruling']; leads?: boolean }>()
const isRequest = computed(() => props.ruling.kind === 'request')
const name = computed(() => (isRequest.value ? '法院的文书' : '裁定书'))
const appeal = computed(() => {
  const { appeal } = served.value
  const { kind, appeal_by } = props.ruling
  return appeal?.against === kind && appeal.last_day === appeal_by ? appeal : undefined
})
</script>

<template>
  <section class="card">
    <h2 :class="{ title: leads }">{{ rulingTitle(ruling) }}</h2>
    <div v-if="leads || ruling.text || ruling.sm3" class="body">
      <p v-if="ruling.text" class="quote">
        <small>{{ isRequest ? '法官的理由' : '法院的记录，以裁定书为准' }}</small><NoBreak>{{
          ruling.text
        }}</NoBreak>
      </p>
      <p v-if="leads">{{ explainRulingEffects(ruling).join('') }}</p>
      <DownloadButton
        v-if="ruling.sm3"
        :url="currentDefendantApiUrl(`suit/papers/${ruling.sm3}`)"
        :name="name"
        >{{ isRequest ? '打开法院的文书' : '打开裁定书' }}</DownloadButton
      >
      <p v-else-if="!isRequest" class="small">
        这里没有裁定书的文件，请看法院送给{{ who }}的那一份。
      </p>
      <AppealPrompt v-if="leads && appeal" :appeal="appeal" />
    </div>
  </section>
</template>
