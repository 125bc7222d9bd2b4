<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import EmptyState from '../common/EmptyState.vue'
import StatusBadge from '../common/StatusBadge.vue'
import { getDataOrThrow } from '../common/client'
import { useLoad } from '../common/use-load'
import { hasPermission } from '../common/session'
import { bank } from './api-client'
import LetterDetails from './notices/LetterDetails.vue'
import {
  KINDS,
  MAX_LOANS_PER_LINK,
  letterToWorklistItem,
  printLetters,
  letterDraftingUrl,
} from './notices/letters'
import type { LetterKind, LetterSummary } from './notices/letters'
import ActionButtons from './ui/ActionButtons.vue'
import PageHeader from './ui/PageHeader.vue'
import Worklist from './ui/Worklist.vue'
import { useReturnPath } from './ui/return-path'
import { formatShortDate } from './ui/short-date'
import type { PageAction, Values } from './ui/types'

/**
 * This page lists the letters to debtors whose delivery has a legal effect. If the URL has `loans`
 * and `kind`, the page first drafts such letters for those loans, and `party` limits them to one
 * person.
 */
const route = useRoute()
const router = useRouter()
const back = useReturnPath()
const { data, error, reload } = useLoad(() => getDataOrThrow(bank.GET('/api/notices')), 60)
const selectedNumber = ref<string>()

const compareByDueDate = (a: { due?: string }, b: { due?: string }) =>
  (a.due ?? '9999').localeCompare(b.due ?? '9999')
const lettersInStates = (...states: LetterSummary['state'][]) =>
  (data.value?.letters ?? []).filter((row) => states.includes(row.state)).sort(compareByDueDate)
const unsent = computed(() => lettersInStates('written'))
const groups = computed(() => {
  const [sent, arrived] = [
    lettersInStates('sent', 'refused', 'returned'),
    lettersInStates('arrived').reverse(),
  ]
  const isFolded = !arrived.some((row) => row.number === selectedNumber.value)
  return [
    { name: '待寄出', items: unsent.value.map(letterToWorklistItem) },
    { name: '已寄出，待送达', items: sent.map(letterToWorklistItem) },
    { name: '已送达', items: arrived.map(letterToWorklistItem), isFolded },
  ]
})

const title = computed(() => {
  const open = lettersInStates('written', 'sent', 'refused', 'returned')
  const first = open[0]?.due
  if (first)
    return `${open.filter((row) => row.due === first).length} 份通知须在 ${formatShortDate(first)}前送达`
  const failed = lettersInStates('refused', 'returned').length
  if (failed) return `${failed} 份通知未能送达，须重新寄送`
  if (unsent.value.length) return `${unsent.value.length} 份通知待寄出`
  return open.length ? `${open.length} 份通知待签收` : '暂无待送达的通知'
})
const unwritten = computed(() =>
  (Object.keys(KINDS) as LetterKind[]).flatMap((kind) => {
    const rights = (data.value?.unwritten ?? [])
      .filter((one) => one.kind === kind)
      .sort(compareByDueDate)
    const loans = rights.map((one) => one.loan)
    const name = `为${loans.length > MAX_LOANS_PER_LINK ? `最紧急的 ${MAX_LOANS_PER_LINK}` : `这 ${loans.length}`} 笔起草${KINDS[kind].letter}`
    const says = `${loans.length} 笔贷款的${KINDS[kind].right}即将届满，尚未起草通知；最早届满日为`
    const acts = hasPermission('notice.write')
      ? [{ key: kind, name, to: letterDraftingUrl(loans, kind) }]
      : []
    return rights[0] ? [{ kind, says: `${says} ${formatShortDate(rights[0].due)}。`, acts }] : []
  }),
)

const printed = computed(() => unsent.value.slice(0, data.value?.print_max))
const acts = computed((): PageAction[] => {
  const n = printed.value.length
  const name = n < unsent.value.length ? `打印最紧急的 ${n} 份` : `打印全部 ${n} 份`
  return [
    ...(back.value ? [{ key: 'back', name: '返回上一页', to: back.value }] : []),
    ...(n > 1 && hasPermission('notice.write') ? [{ key: 'print', name }] : []),
  ]
})

/** The message after drafting letters, or after an action that removes a letter from view. */
const statusMessage = ref('')
const skipped = ref<{ loan: string; borrower: string; why: string; needs_reason?: boolean }[]>([])
const refusal = ref('')
const isWriting = ref(false)
const reloadAndSelectLetter = async (letterNumber: string, message: string) => {
  await reload()
  selectedNumber.value = letterNumber
  statusMessage.value = message
}
let lastDraftRequest: { kind: LetterKind; party?: string } | undefined
const draftLetters = async (loans: string[], kind: LetterKind, party?: string, reason?: string) => {
  lastDraftRequest = { kind, party }
  const { write_max: most } = await getDataOrThrow(bank.GET('/api/notices'))
  const letters = []
  for (let i = 0; i < loans.length; i += most) {
    const body = { loans: loans.slice(i, i + most), kind, party, reason }
    const answer = await getDataOrThrow(bank.POST('/api/notices/write', { body }))
    letters.push(...answer.letters)
    skipped.value.push(...answer.skipped)
  }
  const fresh = letters.filter((one) => one.is_new).length
  const old = letters.length > fresh ? `${letters.length - fresh} 份此前已起草，未重复生成。` : ''
  await reloadAndSelectLetter(
    letters[0]?.number ?? '',
    `${fresh ? `已起草 ${fresh} 份。` : ''}${old}`,
  )
}
/** Loans under a running or fulfilled repayment plan. A letter for them needs a reason. */
const loansUnderPlan = computed(() => skipped.value.filter((one) => one.needs_reason))
const insist: PageAction = {
  key: 'insist',
  name: '说明理由后起草',
  says: '理由随通知保存，不写入通知正文。',
  fields: [{ key: 'reason', label: '理由' }],
}
const draftSkippedLettersWithReason = async (_action: PageAction, { reason }: Values) => {
  const before = loansUnderPlan.value
  await draftLetters(
    before.map((one) => one.loan),
    lastDraftRequest!.kind,
    lastDraftRequest!.party,
    reason,
  )
  skipped.value = skipped.value.filter((one) => !before.includes(one))
}
watch(
  () => route.query,
  async ({ loans, kind, party, ...rest }) => {
    if (route.path !== '/notices' || !loans) return
    skipped.value = []
    statusMessage.value = refusal.value = ''
    isWriting.value = true
    try {
      await draftLetters(String(loans).split(','), kind as LetterKind, party?.toString())
      if (route.path === '/notices') await router.replace({ query: rest })
    } catch (refused) {
      refusal.value = (refused as Error).message
      await reload()
    }
    isWriting.value = false
  },
  { immediate: true },
)
</script>

<template>
  <PageHeader :title="isWriting ? '正在起草通知' : data ? title : '通知函件'">
    提前到期通知、催收函和保证人催告函以送达为准。
    <template #do><ActionButtons :acts="acts" :run="() => printLetters(printed)" /></template>
  </PageHeader>
  <EmptyState v-if="error" kind="error" title="通知加载失败" :says="error" />
  <EmptyState v-if="refusal" kind="error" title="通知起草未完成" :says="refusal" />
  <EmptyState v-if="isWriting || (!data && !error)" kind="loading" />
  <div v-else-if="data" class="stack">
    <p v-if="statusMessage" role="status" class="no-print">
      <StatusBadge tone="ok" plain>{{ statusMessage }}</StatusBadge>
    </p>
    <section v-if="skipped.length" class="panel told no-print" aria-label="未起草通知的贷款">
      <h2>{{ skipped.length }} 笔未起草</h2>
      <ul tabindex="0">
        <li v-for="one in skipped" :key="one.loan">
          <template v-if="one.borrower"
            ><RouterLink :to="`/loans/${one.loan}`">{{ one.borrower }}</RouterLink
            >：</template
          >{{ one.why }}
        </li>
      </ul>
      <ActionButtons
        v-if="loansUnderPlan.length"
        :acts="[insist]"
        :run="draftSkippedLettersWithReason"
        small
      />
    </section>
    <section v-if="unwritten.length" class="panel told no-print" aria-label="待起草的通知">
      <div v-for="one in unwritten" :key="one.kind" class="wanted">
        <span>{{ one.says }}</span>
        <ActionButtons :acts="one.acts" small />
      </div>
    </section>
    <Worklist v-if="data.letters.length" v-model="selectedNumber" :groups="groups" label="通知">
      <template #default="{ item }">
        <LetterDetails :key="item.key" :number="item.key" @changed="reloadAndSelectLetter" />
      </template>
    </Worklist>
    <EmptyState
      v-else
      kind="empty"
      title="暂无通知"
      says="请在贷款详情页点击“起草通知”，或在“诉讼案件”中勾选多笔贷款批量起草。"
    />
  </div>
</template>

<style scoped>
.told {
  display: grid;
  gap: 8px;
  padding: 12px 18px;
}
.told ul {
  max-height: 160px;
  overflow-y: auto;
}
.wanted {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  justify-content: space-between;
  gap: 4px 16px;
}
</style>
