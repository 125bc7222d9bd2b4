<script setup lang="ts">
import { computed } from 'vue'
import { getDataOrThrow } from '../../common/client'
import { stripErrorCode } from '../../common/format'
import { hasPermission } from '../../common/session'
import { bank } from '../api-client'
import { retryUntilCosigned } from '../suit/cosigning'
import type { DraftSuitResponse } from '../suit/types'
import { sendAction } from '../ui/send-action'
import { CASES_MAX, caseRun, runForCases } from './case-run'
import type { SuitListRow } from './rows'

/** The button 重新起草 for the chosen complaints that are outdated and that no court has. */
const props = defineProps<{ chosen: SuitListRow[] }>()
const emit = defineEmits<{ changed: [] }>()

/** A returned draft is left out, because its reviewer's requests need answers. */
const outdated = computed(() =>
  props.chosen.filter(
    ({ suit }) =>
      suit?.is_changed &&
      !suit.filed &&
      !suit.is_at_counter &&
      (suit.state === 'drafted' || suit.state === 'approved'),
  ),
)

/** The page's own action carries those of the officer's earlier reasons that still apply. */
const redraft = async ({ key: id }: SuitListRow) => {
  const page = await getDataOrThrow(bank.GET('/api/suits/{id}', { params: { path: { id } } }))
  if (!page.changes) return '已是最新版本'
  const action = page.now?.acts.find(({ key }) => key === 'draft')
  if (!action || action.not) throw new Error(`${action?.not ?? page.now?.title}：请在案件页办理`)
  const result = await retryUntilCosigned(page.id, () =>
    sendAction<DraftSuitResponse>(`/api/suits/${id}/draft`, action),
  )
  const stop = result.findings?.find(({ grade }) => grade === 'stop')
  if (stop || result.outcome !== 'drafted')
    throw new Error(stop?.words ?? stripErrorCode(result.why))
}
const redraftAll = async () => {
  await runForCases('重新起草', outdated.value, redraft)
  emit('changed')
}
</script>

<template>
  <template v-if="outdated.length && hasPermission('suit.draft')">
    <span v-if="outdated.length > CASES_MAX" class="note">重新起草每次最多 {{ CASES_MAX }} 件</span>
    <el-button v-else type="primary" :disabled="caseRun.isRunning" @click="redraftAll"
      >重新起草</el-button
    >
  </template>
</template>
