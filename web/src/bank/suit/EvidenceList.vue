<script setup lang="ts">
import { computed, ref } from 'vue'
import EmptyState from '../../common/EmptyState.vue'
import StatusBadge from '../../common/StatusBadge.vue'
import RecordingTimeline from '../../common/RecordingTimeline.vue'
import { getDataOrThrow } from '../../common/client'
import {
  SELF_SIGNED_LABEL,
  isMadeForSuit,
  isOnChain,
  timelineDateRange,
  describeRecordingDelay,
  recordingDelayBadge,
  isRecordedLate,
} from '../../common/recording-time'
import ChainLink from '../ui/ChainLink.vue'
import { longDate, monthDay } from '../../common/format'
import { session } from '../../common/session'
import { bank } from '../api-client'
import ActionButtons from '../ui/ActionButtons.vue'
import type { SuitEditHandler } from './edit-helpers'
import type { EditableSuitFacts, SuitPageData, SuitDocuments } from './types'

/**
 * The evidence tab: what each item proves, its event date and recording delay, and whether it still
 * matches its record.
 */
const props = defineProps<{
  page: SuitPageData
  papers?: SuitDocuments
  editableItems?: EditableSuitFacts['items']
  run: SuitEditHandler
}>()

/** The parts of the claim that each kind of evidence supports. */
const CLAIM_PARTS_BY_KIND: Record<string, string> = {
  identity: '当事人',
  check: '当事人',
  contract: '本金 利息 罚息 复利',
  guarantee: '保证责任',
  security: '担保物权',
  drawdown: '本金',
  repayment: '本金 利息',
  reminder: '诉讼时效',
  acceleration: '提前到期',
  succession: '当事人',
  cost: '费用',
  calculation: '利息 罚息 复利',
}
/**
 * The rows of the evidence list, which give each item's name and purpose as the court sees them.
 */
const list = computed(
  () => props.papers?.papers.find((p) => p.name === 'evidence-list.pdf')?.paper.rows ?? [],
)
/**
 * Identifies one original file of a record. A record may have several, such as a notice and its
 * delivery receipt.
 */
const originalFileId = ({ id, file = 1 }: { id: string; file?: number }) =>
  file > 1 ? `${id}?file=${file}` : id
const again = ref<Record<string, { check: string; is_intact: boolean }>>()
const items = computed(() =>
  (props.page.reference ? props.page.evidence : []).map((item, i) => ({
    ...item,
    ...props.editableItems?.[i],
    words: item.fixing && recordingDelayBadge(item.fixing),
    number: i + 1,
    name: list.value[i]?.cells[1] ?? item.kind,
    proves: list.value[i]?.cells[3] ?? '',
    ...again.value?.[originalFileId(item)],
  })),
)
const wrong = computed(() => items.value.filter((item) => !item.is_intact))
const late = computed(
  () => items.value.filter((item) => item.fixing && isRecordedLate(item.fixing)).length,
)
const isAtOnce = computed(() => items.value.every((item) => item.words?.tone === 'ok'))
const isSelfSigned = computed(() => items.value.some((item) => item.fixing?.is_self_signed))
const axis = computed(() =>
  timelineDateRange(
    items.value.map((item) => item.fixing),
    session.value?.today ?? '',
  ),
)

const isVerifying = ref(false)
const error = ref('')
const reverifyEvidence = async () => {
  isVerifying.value = true
  error.value = ''
  try {
    const path = { id: props.page.reference }
    const { evidence } = await getDataOrThrow(
      bank.POST('/api/suits/{id}/verify', { params: { path }, body: {} }),
    )
    again.value = Object.fromEntries(evidence.map((item) => [originalFileId(item), item]))
  } catch (refused) {
    error.value = (refused as Error).message
  }
  isVerifying.value = false
}
const evidenceOriginalUrl = (fileId: string) =>
  `/api/suits/${props.page.reference}/evidence/${fileId}`
</script>

<template>
  <section class="panel ev">
    <EmptyState
      v-if="!items.length"
      kind="empty"
      title="暂无证据清单"
      says="起草时自动归集该笔贷款的证据，逐件核验后在此列示。"
    />
    <template v-else>
      <div class="verdict" aria-live="polite">
        <StatusBadge v-if="wrong.length" tone="bad">{{ wrong.length }} 项不一致</StatusBadge>
        <StatusBadge v-else-if="isSelfSigned" tone="wait"
          >{{ items.length }} 项与本行记录一致。{{ SELF_SIGNED_LABEL }}</StatusBadge
        >
        <StatusBadge v-else-if="isAtOnce" tone="ok">{{ items.length }} 项全部一致</StatusBadge>
        <StatusBadge v-else-if="!late" tone="wait">{{ items.length }} 项存证后均未改动</StatusBadge>
        <StatusBadge v-if="late" tone="warn">{{ late }} 份证据延迟存证</StatusBadge>
        <span>
          <template v-if="wrong.length"
            >第
            {{ wrong.map((item) => item.number).join('、') }}
            项不可用：请从原系统重新获取，再点击“替换文件”。</template
          >{{ again ? '已重新核验。' : `起草时核验，${monthDay(page.suit?.date ?? '')}。`
          }}{{ late ? '延迟存证的情况对法院和被告均可见。' : '' }}
        </span>
        <ChainLink v-if="!wrong.length && isOnChain(items)" />
        <el-button class="no-print" size="small" :loading="isVerifying" @click="reverifyEvidence"
          >重新核验</el-button
        >
      </div>
      <EmptyState v-if="error" kind="error" title="核验失败" :says="error" />
      <div class="wide" tabindex="0" role="region" aria-label="证据">
        <table>
          <thead>
            <tr>
              <th class="right">序号</th>
              <th>证据</th>
              <th>证明目的</th>
              <th>对应请求</th>
              <th>形成时间</th>
              <th>存证</th>
              <th>核验</th>
            </tr>
          </thead>
          <tbody v-for="item in items" :key="item.number">
            <tr>
              <td class="right num">{{ item.number }}</td>
              <td>
                <a
                  :href="evidenceOriginalUrl(originalFileId(item))"
                  target="_blank"
                  rel="noopener"
                  >{{ item.name }}</a><br /><span class="note"
                  >{{ item.source }}，{{ item.pages }} 页{{
                    item.records ? `，依据 ${item.records} 条记录` : ''
                  }}</span
                >
              </td>
              <td class="soft proves">{{ item.proves }}</td>
              <td class="soft uses">{{ CLAIM_PARTS_BY_KIND[item.kind] ?? '' }}</td>
              <td class="nowrap">
                <template v-if="isMadeForSuit(item.fixing)">为起诉制作</template>
                <template v-else-if="item.fixing?.happened">{{
                  longDate(item.fixing.happened)
                }}</template>
              </td>
              <td class="fixed">
                <template v-if="item.fixing && item.words && item.is_intact">
                  <StatusBadge :tone="item.words.tone" plain>{{ item.words.short }}</StatusBadge>
                  <RecordingTimeline :of="item.fixing" v-bind="axis" />
                  <span v-if="item.words.tone !== 'ok'" class="note">{{
                    describeRecordingDelay(item.fixing)
                  }}</span>
                </template>
              </td>
              <td class="nowrap">
                <StatusBadge v-if="!item.is_intact" tone="bad" plain>{{ item.check }}</StatusBadge>
                <StatusBadge v-else-if="item.words?.tone === 'ok'" tone="ok" plain
                  >一致</StatusBadge
                >
                <span v-else class="soft">存证后一致</span>
              </td>
            </tr>
            <tr v-if="item.is_left_out || item.acts?.length" class="do no-print">
              <td />
              <td colspan="6">
                <StatusBadge v-if="item.is_left_out" tone="wait" plain
                  >下一版本不再采用</StatusBadge
                >
                <ActionButtons v-else :acts="item.acts ?? []" :run="run" quiet />
              </td>
            </tr>
          </tbody>
        </table>
      </div>
      <p class="foot note">
        “一致”表示文件自存证后未经改动，不表示内容真实。内容是否属实由法官认定。
      </p>
    </template>
  </section>
</template>

<style scoped>
.verdict {
  display: flex;
  flex-wrap: wrap;
  gap: 8px 12px;
  align-items: center;
  padding: 14px 20px;
  font-size: var(--t-table);
}
.verdict .el-button {
  margin-left: auto;
}
.wide {
  overflow-x: auto;
}
table {
  font-size: var(--t-table);
}
th {
  color: var(--ink-3);
  background: var(--sunk);
  border-block: 1px solid var(--line);
  white-space: nowrap;
}
th,
td {
  padding: 6px 10px;
}
td {
  border-top: 1px solid #e8ecef;
  vertical-align: top;
  line-height: 1.55;
  padding-block: 8px;
}
th:first-child,
td:first-child {
  padding-left: 20px;
}
th:last-child,
td:last-child {
  padding-right: 20px;
}
.do td {
  border-top: 0;
  padding-block: 0 6px;
}
td a {
  color: var(--ink);
  font-weight: 500;
  text-decoration-color: var(--line-strong);
}
.proves,
td:nth-child(2) {
  min-width: 150px;
}
.uses {
  word-break: keep-all;
}
.fixed {
  min-width: 150px;
  max-width: 260px;
}
.foot {
  padding: 12px 20px 14px;
  border-top: 1px solid var(--line);
}
</style>
