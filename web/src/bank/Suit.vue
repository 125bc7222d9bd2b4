<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import EmptyState from '../common/EmptyState.vue'
import { getDataOrThrow } from '../common/client'
import { sendAttemptCount } from '../common/pending-actions'
import { useLoad } from '../common/use-load'
import { bank } from './api-client'
import CasePage from './case/CasePage.vue'
import { isDraftAwaitingCosignatures } from './suit/cosigning'

/**
 * Loads the suit that the address names, for its page. For a loan that has no suit yet, the page
 * previews the suit as it would be drafted today.
 */
const route = useRoute()
const router = useRouter()
const params = computed(() => ({ path: { id: String(route.params.reference) } }))
const {
  data: page,
  error,
  reload,
  startPolling,
} = useLoad(() => getDataOrThrow(bank.GET('/api/suits/{id}', { params: params.value })))
/** The timeline needs neither the papers nor the editable facts, so they wait for their tabs. */
const needsContent = ref(false)
const {
  data: papers,
  error: noPapers,
  reload: reloadPapers,
} = useLoad(async () =>
  needsContent.value
    ? getDataOrThrow(bank.GET('/api/suits/{id}/papers', { params: params.value }))
    : undefined,
)
const {
  data: facts,
  error: noFacts,
  reload: reloadFacts,
} = useLoad(async () =>
  needsContent.value
    ? getDataOrThrow(bank.GET('/api/suits/{id}/facts', { params: params.value }))
    : undefined,
)
watch(needsContent, () => Promise.all([reloadPapers(), reloadFacts()]))
const reloadSuitData = async () => {
  await Promise.all([reload(), reloadPapers(), reloadFacts()])
}
const isUnsigned = computed(() => !!page.value?.now?.is_unsigned)
const isDrafting = computed(() => !!page.value && isDraftAwaitingCosignatures(page.value.id))
startPolling(1, () => isUnsigned.value, reloadSuitData)
startPolling(2, () => /^(sending|on_hold)$/.test(page.value?.filed?.stage ?? ''))
watch(isDrafting, (now) => now || reloadSuitData())
watch(params, (now, before) => now.path.id !== before.path.id && reloadSuitData())
watch(sendAttemptCount, reloadSuitData)

/**
 * Reloads the suit after an action. Drafting a suit for the first time gives it a reference number,
 * and the page then moves to the URL with that number.
 */
const reloadAfterAction = (newReference?: string) =>
  newReference && newReference !== params.value.path.id
    ? router.replace({ path: `/suits/${newReference}`, query: route.query })
    : reloadSuitData()

const failure = computed(() =>
  [
    { title: '案件加载失败', says: error.value },
    { title: '文书加载失败', says: noPapers.value },
    { title: '可修改内容加载失败', says: noFacts.value },
  ].find(({ says }) => says),
)
</script>

<template>
  <EmptyState v-if="failure" kind="error" v-bind="failure">
    <el-button size="small" @click="reloadSuitData">重试</el-button>
  </EmptyState>
  <EmptyState v-else-if="!page" kind="loading" />
  <CasePage
    v-if="page"
    :key="`${page.id} ${page.reference}`"
    :page="page"
    :papers="papers"
    :facts="facts"
    :reload="reloadSuitData"
    @content="needsContent = true"
    @done="reloadAfterAction"
  />
</template>
