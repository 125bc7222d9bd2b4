<script setup lang="ts">
import { computed, onMounted, ref } from 'vue'
import { useRoute } from 'vue-router'
import EmptyState from '../common/EmptyState.vue'
import StatusBadge from '../common/StatusBadge.vue'
import { hasPendingAction } from '../common/pending-actions'
import { getDataOrThrow } from '../common/client'
import { hasPermission } from '../common/session'
import ListExportButtons from '../common/ListExportButtons.vue'
import type { ExportColumn } from '../common/list-export'
import { bank } from './api-client'
import { queueCourtSubmission } from './queue-court-submission'
import MotionsToSeal from './motions/MotionsToSeal.vue'
import ActionButtons from './ui/ActionButtons.vue'
import FormField from './ui/FormField.vue'
import PageHeader from './ui/PageHeader.vue'
import ViewTabs from './ui/ViewTabs.vue'
import type { PageAction } from './ui/types'
import ScansToCheck from './seals/ScansToCheck.vue'
import ScanUploadProgress from './seals/ScanUploadProgress.vue'
import {
  documentsWithScanProblems,
  isProcessingScans,
  unsealedDocuments,
  printableDocumentsUrl,
  sendSealingAction,
  useSealingStatus,
  type SuitSealingStatus,
} from './seals/sealing'

/**
 * This page puts the bank's seal on many court documents at once, electronically or on paper. On
 * paper, the user prints and stamps them all and uploads one scan. The server matches the scanned
 * sheets to the documents, and asks the user only when it is unsure.
 */
const PAGE = '/seals'
const route = useRoute()
const {
  data,
  error,
  suits: all,
  reload,
} = useSealingStatus(() => route.query.suit as string | undefined)

const suits = computed(() => all.value.filter((suit) => suit.waits))
const reading = computed(() => isProcessingScans(data.value))
const isFullySealed = (suit: SuitSealingStatus) =>
  !suit.unsealed && !documentsWithScanProblems(suit).length
const unsealedSuits = computed(() => suits.value.filter((suit) => suit.unsealed))
const sealedSuits = computed(() => suits.value.filter(isFullySealed))
const doubtful = computed(() =>
  suits.value.filter((suit) => documentsWithScanProblems(suit).length),
)
const motions = ref(0)
const title = computed(() => {
  if (!data.value) return '盖章'
  if (!suits.value.length)
    return motions.value ? `${motions.value} 份申请待盖章并提交法院` : '暂无待盖章的材料'
  const waiting =
    suits.value.length - sealedSuits.value.length - (reading.value ? 0 : doubtful.value.length)
  if (waiting === suits.value.length) return `${waiting} 件材料待盖章`
  if (sealedSuits.value.length === suits.value.length) return '已全部盖章'
  const parts = [
    sealedSuits.value.length && `${sealedSuits.value.length} 件已盖章`,
    !reading.value && doubtful.value.length && `${doubtful.value.length} 件待人工确认`,
    waiting && `${waiting} 件待盖章`,
  ]
  return parts.filter(Boolean).join('，')
})

const documentsRequiringSeal = (suit: SuitSealingStatus) =>
  suit.papers.filter((paper) => paper.state !== 'none')
/** The total number of pages, or undefined while any document has not been counted. */
const totalPageCount = (documents: SuitSealingStatus['papers']) =>
  documents.every((p) => p.pages) ? documents.reduce((n, p) => n + p.pages, 0) : undefined
const toPrint = computed(() => totalPageCount(unsealedSuits.value.flatMap(unsealedDocuments)))
const describePositionInScan = (suit: SuitSealingStatus) => {
  const found = suit.papers.filter((p) => p.sheet)
  return found.length ? `第 ${Math.min(...found.map((p) => p.sheet!))} 张起` : ''
}

/* --- Paper and electronic sealing ------------------------------------------------------------- */

const SEALING_METHODS = [
  { key: 'paper', name: '打印盖章' },
  { key: 'electronic', name: '电子印章' },
]
const chosen = ref('')
const sealingMethod = computed({
  get: () =>
    chosen.value ||
    (data.value?.has_service && !data.value.piles.length && !doubtful.value.length
      ? 'electronic'
      : 'paper'),
  set: (key) => (chosen.value = key),
})

const scan = ref('')
const uploads = ref(0)
const refusal = ref('')
const uploadStampedScans = async (files: File[]) => {
  refusal.value = ''
  const references = suits.value.map((suit) => suit.reference)
  await sendSealingAction(
    { key: 'scan', name: '', with: { references } },
    {},
    { file: files },
  ).catch((refused: Error) => (refusal.value = refused.message))
  await reload()
  scan.value = ''
  uploads.value++
}

/** Whether the bank has neither a platform nor a robot, so that staff hand in every suit. */
const isByHand = ref(false)
onMounted(async () => {
  if (!hasPermission('suit.file')) return
  const answer = await bank.GET('/api/filings').catch(() => undefined)
  isByHand.value = answer?.data?.is_by_hand ?? false
})
/**
 * Returns the suits that the program can still send. Supplementary documents for a filed suit are
 * not submitted here but from the suit's own page.
 */
const filterUnfiledSuits = (list: SuitSealingStatus[]) =>
  isByHand.value ? [] : list.filter((suit) => !suit.is_filed)
const queueFilingOfSealedSuits = async (list: SuitSealingStatus[]) => {
  const references = filterUnfiledSuits(list).map((suit) => suit.reference)
  const batch = (await getDataOrThrow(bank.GET('/api/filings'))).new_batch
  queueCourtSubmission(
    { references, batch },
    {
      name: `${batch} ${references.length} 件`,
      page: PAGE,
      before: { url: `/api/suits/${references[0]}`, says: { filed: null } },
    },
  )
}
const fileActs = computed<PageAction[]>(() => {
  const n = filterUnfiledSuits(sealedSuits.value).length
  const isOffered = n > 0 && hasPermission('suit.file') && !hasPendingAction(PAGE) && !reading.value
  return isOffered ? [{ key: 'file', name: `提交已盖章的 ${n} 件`, main: true }] : []
})

const SAYS = '在每份文书落款处加盖原告电子印章。盖章后内容不可修改；用印将登记备查。'
const UNSIGNED =
  '授权委托书的“负责人（签字）”栏仍为空：如需签字，请暂不提交，在案件页通过“上传盖章件”替换为已签字的文件。'
const says = computed(() =>
  unsealedSuits.value.flatMap(unsealedDocuments).some((p) => p.is_authority)
    ? SAYS + UNSIGNED
    : SAYS,
)
const sealActs = computed<PageAction[]>(() => [
  ...(filterUnfiledSuits(unsealedSuits.value).length
    ? [
        {
          key: 'file',
          name: `盖章并提交法院（${unsealedSuits.value.length} 件）`,
          main: true,
          says: says.value,
        },
      ]
    : []),
  { key: 'seal', name: isByHand.value ? '加盖电子印章' : '仅盖章，暂不提交', says: says.value },
])
const progress = ref('')
/** Seals one suit at a time, so that each request is short and a refusal stops no other suit. */
const sealAllSuitsElectronically = async (action: PageAction) => {
  const waiting = unsealedSuits.value
  const whys: string[] = []
  for (const [i, { reference, borrower }] of waiting.entries()) {
    progress.value = `正在盖章：第 ${i + 1} 件，共 ${waiting.length} 件`
    await sendSealingAction({ key: 'seal', name: '', with: { references: [reference] } }).catch(
      (refused: Error) => whys.push(`${borrower}：${refused.message}`),
    )
  }
  progress.value = ''
  await reload()
  // File only the suits sealed just now. If a suit was sealed earlier, the user chose not to file
  // it.
  const sealed = sealedSuits.value.filter((suit) =>
    waiting.some((w) => w.reference === suit.reference),
  )
  if (action.key === 'file' && filterUnfiledSuits(sealed).length)
    await queueFilingOfSealedSuits(sealed)
  if (whys.length) throw new Error(`${whys.length} 件盖章失败。${whys[0]}`)
}

const COLUMNS: ExportColumn<(typeof suits.value)[number]>[] = [
  ['被告', (suit) => suit.borrower],
  ['案件编号', (suit) => suit.reference],
  [
    '需盖章的文书',
    (suit) =>
      documentsRequiringSeal(suit)
        .map((p) => p.title)
        .join('、'),
  ],
  ['页数', (suit) => totalPageCount(documentsRequiringSeal(suit)), 'number'],
  ['扫描件位置', (suit) => describePositionInScan(suit)],
  [
    '结果',
    (suit) =>
      isFullySealed(suit) ? '已盖章' : documentsWithScanProblems(suit).length ? '待核对' : '待盖章',
  ],
]
const fetchAllSuitsToSeal = async () => {
  if (!data.value?.more) return suits.value
  return (await getDataOrThrow(bank.GET('/api/seals', { params: { query: { rows: 'all' } } })))
    .suits
}
</script>

<template>
  <PageHeader :title="title">
    <template #before
      ><p class="crumb no-print">
        <RouterLink to="/suits?view=filing">批量立案</RouterLink> / 盖章
      </p></template
    >
    <template v-if="suits.length"
      >以下材料均已复核，盖章后即可提交法院。<template v-if="data?.more"
        >另有 {{ data.more }} 件，待本页材料提交后办理。</template
      ></template
    >
    <template #do
      ><ActionButtons :acts="fileActs" :run="() => queueFilingOfSealedSuits(sealedSuits)"
    /></template>
  </PageHeader>

  <MotionsToSeal v-if="!route.query.suit" v-model:count="motions" />
  <EmptyState v-if="error" class="panel" kind="error" title="材料加载失败" :says="error">
    <el-button @click="reload">重试</el-button>
  </EmptyState>
  <section v-else-if="!data" class="panel"><EmptyState kind="loading" /></section>
  <section v-else-if="!suits.length && !motions" class="panel">
    <EmptyState
      kind="empty"
      title="暂无材料"
      says="起诉材料复核通过后在此列示；已提交法院的见“诉讼案件”。"
    />
  </section>

  <template v-if="data && suits.length">
    <template v-if="unsealedSuits.length && hasPermission('suit.seal')">
      <ViewTabs v-model="sealingMethod" :views="SEALING_METHODS" label="盖章方式" />
      <section class="panel steps no-print">
        <template v-if="sealingMethod === 'electronic'">
          <ActionButtons
            v-if="data.has_service"
            :acts="sealActs"
            :run="sealAllSuitsElectronically"
          />
          <p v-else class="soft">本行尚未接入电子印章，请打印盖章。如需接入，请联系管理员。</p>
          <p role="status" class="soft">{{ progress }}</p>
        </template>
        <ol v-else>
          <li>
            <b>打印</b>
            <span class="soft">{{ toPrint ? `${toPrint} 页，` : '' }}单面，按下列顺序</span>
            <el-button
              tag="a"
              size="small"
              :href="printableDocumentsUrl(unsealedSuits)"
              target="_blank"
              rel="noopener"
              >打印全部</el-button
            >
          </li>
          <li>
            <b>盖章</b>
            <span class="soft">每份文书的落款处；起诉状加骑缝章</span>
            <span class="soft">授权委托书请负责人签字</span>
          </li>
          <li class="scan">
            <b>扫描</b>
            <FormField
              id="scan"
              :key="uploads"
              v-model="scan"
              :field="{
                key: 'scan',
                label: '整叠扫描为一个文件',
                kind: 'file',
                hint: '彩色，200 至 300 DPI。可一次选择多个文件，系统按标题、页码和内容识别。',
              }"
              @files="uploadStampedScans"
            />
            <p v-if="scan" class="soft" role="status">正在上传，请勿离开本页。</p>
            <p v-if="refusal" class="urgent" role="alert">{{ refusal }}</p>
          </li>
        </ol>
        <ScanUploadProgress :piles="data.piles" />
      </section>
    </template>
    <section class="panel wide" tabindex="0" aria-label="材料">
      <table class="sheet">
        <thead>
          <tr>
            <th>被告</th>
            <th>需盖章的文书</th>
            <th class="right">页数</th>
            <th>扫描件位置</th>
            <th class="result">结果</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="suit in suits" :key="suit.reference">
            <th scope="row" class="nowrap">
              <RouterLink :to="`/suits/${suit.reference}`">{{ suit.borrower }}</RouterLink>
            </th>
            <td class="soft">
              {{
                documentsRequiringSeal(suit)
                  .map((p) => p.title)
                  .join('、')
              }}
            </td>
            <td class="right num">{{ totalPageCount(documentsRequiringSeal(suit)) }}</td>
            <td class="num">{{ describePositionInScan(suit) }}</td>
            <td>
              <template v-if="isFullySealed(suit)">
                <StatusBadge tone="ok" plain
                  >{{ documentsRequiringSeal(suit).length }} 份已盖章</StatusBadge
                >
                <template v-if="suit.is_filed"
                  >&ensp;<RouterLink :to="`/suits/${suit.reference}`"
                    >提交补正</RouterLink
                  ></template
                >
              </template>
              <ScansToCheck
                v-else-if="documentsWithScanProblems(suit).length && !reading"
                :suit="suit"
                @done="reload"
              />
              <StatusBadge v-else tone="wait" plain>待盖章</StatusBadge>
            </td>
          </tr>
        </tbody>
      </table>
      <ListExportButtons
        name="盖章清单"
        :rows="fetchAllSuitsToSeal"
        :columns="COLUMNS"
        class="in-panel"
        small
      />
    </section>
  </template>
</template>

<style scoped>
.crumb {
  font-size: var(--t-table);
  color: var(--ink-3);
}
.steps {
  padding: 14px 18px;
  margin-bottom: var(--s4);
}
ol {
  display: grid;
  grid-template-columns: auto auto minmax(0, 1fr);
  gap: 8px 40px;
  counter-reset: step;
}
li {
  counter-increment: step;
  display: grid;
  justify-items: start;
  align-content: start;
  gap: 4px;
  font-size: var(--t-table);
}
li b::before {
  content: counter(step) ' ';
  color: var(--ink-3);
}
.scan :deep(.field) {
  width: 100%;
  grid-template-columns: minmax(0, 1fr);
}
.scan :deep(.field) > :first-child {
  padding: 0;
}
.result {
  width: 36%;
}
@media (max-width: 760px) {
  ol {
    grid-template-columns: minmax(0, 1fr);
  }
}
</style>
