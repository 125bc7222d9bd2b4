<script setup lang="ts">
import { computed, ref } from 'vue'
import EmptyState from '../../common/EmptyState.vue'
import { getDataOrThrow } from '../../common/client'
import { monthDay } from '../../common/format'
import { useLoad } from '../../common/use-load'
import ActionFormPanel from './ActionFormPanel.vue'
import { court } from '../client'

/**
 * Warns when the court's filing receipts are no longer being written to the blockchain. If a
 * restore from backup caused this, it offers to import the missing transactions from the
 * blockchain. It also lists the cases whose filing was lost in a restore.
 */
const { data: state, reload } = useLoad(() => getDataOrThrow(court.GET('/api/chain')), 30)
const importPreview = ref<{ submissions: number; lost: number; unnoted: number }>()
const isSure = ref(false)
const isSending = ref(false)
const errorMessage = ref('')

const stoppedExplanation = computed(() => {
  const s = state.value
  if (!s?.wants_import) return '请平台运维人员查看日志。已收到的申请均已保存，恢复后将补充上链。'
  const cause = '平台数据库由旧备份恢复，缺少链上以平台名义登记的记录。'
  return (
    cause + (s.may_import ? '如有更新的备份，请先恢复该备份。' : '请高级法院工作人员接续上链。')
  )
})
const since = computed(() => {
  const at = state.value?.lost_since
  return at ? `${monthDay(at.slice(0, 10))} ${at.slice(11, 16)}以后` : ''
})
const cases = computed(() => state.value?.cases ?? [])
const NAMED = 5
const named = computed(() => {
  const numbers = cases.value.slice(0, NAMED).map((c) => c.number)
  return numbers.join('、') + (cases.value.length > NAMED ? ' 等' : '')
})
const previewOrRunChainImport = async (isConfirmed: boolean) => {
  isSending.value = true
  errorMessage.value = ''
  try {
    const body = { confirmed: isConfirmed, unnoted: isSure.value }
    const answer = await getDataOrThrow(court.POST('/api/import', { body }))
    importPreview.value = answer.done ? undefined : answer
    await reload()
  } catch (refused) {
    errorMessage.value = (refused as Error).message
  } finally {
    isSending.value = false
  }
}
</script>

<template>
  <EmptyState
    v-if="state?.stopped"
    class="note-chain"
    kind="partial"
    title="回执已暂停上链，收件不受影响"
    :says="stoppedExplanation"
    ><el-button
      v-if="state.wants_import && state.may_import"
      :loading="isSending"
      @click="previewOrRunChainImport(false)"
      >无更新的备份，接续上链…</el-button
    ></EmptyState
  >
  <EmptyState
    v-else-if="state?.lost && state.may_import"
    class="note-chain"
    kind="partial"
    :title="`${state.lost} 条以平台名义登记的记录仅在链上留有哈希值`"
    :says="`均在${since || '建库以后'}，内容因恢复旧备份而丢失。申请人重新提交后该数量会减少。`"
  />
  <EmptyState
    v-if="cases.length"
    class="note-chain"
    kind="partial"
    :title="`办案系统中有 ${cases.length} 件本院案件无对应申请`"
    :says="`${named}。申请因恢复旧备份而丢失，申请人重新提交后该数量会减少。登记立案前系统将提示核对。`"
  />
  <p v-if="errorMessage" class="why" role="alert">{{ errorMessage }}</p>
  <ActionFormPanel
    v-if="importPreview"
    name="接续上链"
    :title="`导入链上的 ${importPreview.submissions} 笔交易，继续上链`"
    :says="`其中 ${importPreview.lost} 条记录的内容已丢失，链上仍有哈希值；申请人将重新提交申请。`"
    @send="previewOrRunChainImport(true)"
  >
    <el-checkbox v-if="importPreview.unnoted" v-model="isSure"
      >其中
      {{ importPreview.unnoted }}
      笔不在已发交易文件中。本人已核实：该文件同样由旧备份恢复，提交密钥未被盗用</el-checkbox
    >
    <template #send>
      <el-button
        type="primary"
        native-type="submit"
        :disabled="importPreview.unnoted > 0 && !isSure"
        :loading="isSending"
        >导入 {{ importPreview.submissions }} 笔，继续上链</el-button
      >
      <el-button @click="importPreview = undefined">取消</el-button>
    </template>
  </ActionFormPanel>
</template>

<style scoped>
.note-chain {
  margin-bottom: var(--s4);
  flex-wrap: wrap;
}
.note-chain :deep(div) {
  flex: 1 1 220px;
}
.why {
  color: var(--bad);
  margin-bottom: var(--s4);
}
</style>
