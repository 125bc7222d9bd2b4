<script setup lang="ts">
import { computed } from 'vue'
import { useRouter } from 'vue-router'
import ActionButtons from '../ui/ActionButtons.vue'
import { sendAction } from '../ui/send-action'
import type { PageAction } from '../ui/types'
import type { SuitPageData } from '../suit/types'

/** The button for suing again. A loan has one active suit, so the ended suit is dropped first. */
const props = defineProps<{ page: SuitPageData }>()
const router = useRouter()
const anew = computed(() => `/suits/${props.page.id}`)
const act = computed((): PageAction => {
  const { state, refused, version } = props.page
  if (state === 'dropped') return { key: 'again', name: '重新起诉', to: anew.value }
  return {
    key: 'drop',
    name: '重新起诉',
    main: true,
    says: '本案结束，另建新案。已补充的证据和更正转入新案，欠款按今日重新计算。',
    with: { version, reason: '法院已结案，重新起诉' },
    not: refused.drop ? '由本案起草人或复核人办理。' : undefined,
  }
})
const dropSuitAndStartNew = async (dropAction: PageAction) => {
  await sendAction(`/api/suits/${props.page.reference}/review`, dropAction)
  await router.push(anew.value)
}
</script>

<template>
  <ActionButtons :acts="[act]" place="top" :run="dropSuitAndStartNew" />
</template>
