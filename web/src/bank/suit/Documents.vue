<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import EmptyState from '../../common/EmptyState.vue'
import StatusBadge from '../../common/StatusBadge.vue'
import CourtDocument from '../../common/CourtDocument.vue'
import { formatYuan } from '../../common/format'
import type { ClickedDocumentFact } from '../../common/court-document'
import DownloadArchiveButton from './DownloadArchiveButton.vue'
import SealBadge from '../seals/SealBadge.vue'
import { sealedDocumentUrl, useDocumentSealLookup } from '../seals/sealing'
import { traceFigureOrigin } from './figure-origin'
import { courtDocumentTitle, type SuitEdit, type SuitPageData, type SuitDocuments } from './types'

const LIST = 'evidence-list.pdf'
/** The documents tab. Clicking a figure shows in the page's side column where it comes from. */
const props = defineProps<{ page: SuitPageData; papers?: SuitDocuments; story?: SuitEdit[] }>()

const chosen = ref('complaint.pdf')
/** The documents to show. The evidence list appears only once the suit is drafted. */
const list = computed(
  () => props.papers?.papers.filter((p) => props.page.reference || p.name !== LIST) ?? [],
)
const paper = computed(() => list.value.find((p) => p.name === chosen.value) ?? list.value[0])
const figure = ref<ClickedDocumentFact>()
const sealOf = useDocumentSealLookup(() => props.page)
const seal = computed(() => paper.value && sealOf(paper.value.name))
watch(chosen, () => (figure.value = undefined))
const origin = computed(
  () => figure.value && traceFigureOrigin(figure.value, props.page, props.papers?.sources ?? {}),
)
/**
 * The complaint's rows to highlight, such as B8: rows with a warning from the pre-suit check or
 * with a manual edit.
 */
const highlightedRows = computed(() => [
  ...props.page.findings.map((finding) => finding.place),
  ...(props.story ?? []).flatMap((edit) => edit.row || []),
])
const id = computed(() => props.page.reference || props.page.id)
const formatAsYuanIfAmount = (text: string) => (/^\d+\.\d\d$/.test(text) ? formatYuan(text) : text)
const suitDocumentUrl = (name: string) => `/api/suits/${id.value}/papers/${name}`
const evidenceOriginalUrl = (recordId: string) => `/api/suits/${id.value}/evidence/${recordId}`
const evidenceItemByNumber = (number: number) => props.page.evidence[number - 1]
const evidenceNameByNumber = (number: number) =>
  list.value.find((p) => p.name === LIST)?.paper.rows[number - 1]?.cells[1] ?? ''
</script>

<template>
  <section v-if="!paper">
    <EmptyState kind="empty" title="暂无法生成文书" says="请先处理上方所列的问题。" />
  </section>
  <div v-else class="papers">
    <nav class="list no-print" aria-label="文书">
      <button
        v-for="p in list"
        :key="p.name"
        type="button"
        :class="{ on: p.name === paper.name }"
        :aria-current="p.name === paper.name"
        @click="chosen = p.name"
      >
        {{ courtDocumentTitle(p.paper) }}
        <SealBadge class="word" :paper="sealOf(p.name)" />
      </button>
      <p class="note">
        <template v-if="page.reference"
          >第 {{ page.version }} 版{{
            page.is_later_draft ? '（未确认为法院所收版本）' : ''
          }}</template
        ><template v-else>预览，起草时列入证据</template>
      </p>
    </nav>
    <div class="shown">
      <p v-if="page.refused.download" class="tools no-print note">暂不能下载，原因见页面上方。</p>
      <div v-else class="tools no-print">
        <span v-if="seal?.how" class="sealed note"
          ><a :href="sealedDocumentUrl(page.reference!, seal)" target="_blank" rel="noopener"
            >查看盖章件<span class="sr">（新窗口）</span></a
          >&ensp;{{ seal.how }}</span
        >
        <DownloadArchiveButton v-if="page.reference" :reference="page.reference" />
        <a
          v-if="paper.name === 'complaint.pdf'"
          :href="suitDocumentUrl('complaint.docx')"
          :download="`起诉状-${page.reference || '预览'}.docx`"
          >下载 Word 版</a
        >
        <a :href="suitDocumentUrl(paper.name)" target="_blank" rel="noopener"
          >打开 PDF<span class="sr">：{{ courtDocumentTitle(paper.paper) }}（新窗口）</span></a
        >
      </div>
      <CourtDocument
        :paper="paper.paper"
        :active="figure?.sources"
        :marked="highlightedRows"
        @pick="figure = $event"
      />
    </div>
    <Teleport defer to="#case-side"
      ><aside class="panel lineage no-print">
        <div aria-live="polite">
          <template v-if="figure && origin">
            <p class="note">数据来源</p>
            <h2>{{ origin.name }}</h2>
            <p class="figure num" :class="{ words: figure.text.length > 14 }">{{ figure.text }}</p>
            <template v-if="origin.formula.length">
              <h3>计算方法</h3>
              <p v-for="line in origin.formula" :key="line" class="how">{{ line }}</p>
            </template>
            <h3>来源</h3>
            <ol>
              <li v-for="source in origin.sources" :key="source.id + source.label">
                <p>
                  <b>{{ source.record }}</b><span class="num">{{
                    formatAsYuanIfAmount(source.value)
                  }}</span>
                </p>
                <p class="note">
                  {{ source.system }}，{{ source.label }}，{{
                    source.at.slice(0, 16).replace('T', ' ')
                  }}
                </p>
              </li>
              <li v-if="origin.fallbackText">{{ origin.fallbackText }}</li>
            </ol>
            <template v-if="figure.evidence.length">
              <h3>证据</h3>
              <ol>
                <li v-for="number in figure.evidence" :key="number" class="proof">
                  <a
                    :href="evidenceOriginalUrl(evidenceItemByNumber(number)?.id ?? '')"
                    target="_blank"
                    rel="noopener"
                    >证据 {{ number }}&emsp;{{ evidenceNameByNumber(number) }}</a
                  ><StatusBadge
                    :tone="evidenceItemByNumber(number)?.is_intact ? 'ok' : 'bad'"
                    plain
                    >{{ evidenceItemByNumber(number)?.check }}</StatusBadge
                  >
                </li>
              </ol>
            </template>
          </template>
          <template v-else>
            <h2>内容来源</h2>
            <p class="soft tip">点击文书中带虚线的内容，可在此查看其来源、计算方法和证据。</p>
          </template>
        </div>
        <slot /></aside
    ></Teleport>
  </div>
</template>

<style scoped>
.list {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 2px;
  padding: 8px 12px 0;
}
.list button {
  display: flex;
  align-items: center;
  gap: 6px;
  border: 0;
  border-radius: var(--radius);
  background: none;
  padding: 3px 8px;
  cursor: pointer;
  font-size: var(--t-table);
}
.list .on {
  background: var(--brand-soft);
  font-weight: 600;
}
.list p {
  margin-left: auto;
  padding: 0 4px;
}
.list .word {
  font-size: 12px;
  font-weight: 400;
}
.sealed {
  margin-right: auto;
}
.shown {
  overflow: hidden;
}
.tools {
  display: flex;
  flex-wrap: wrap;
  gap: 4px 16px;
  justify-content: flex-end;
  padding: 4px 16px 8px;
  border-bottom: 1px solid var(--line);
  font-size: 13px;
}
.lineage {
  padding: 16px 18px;
  position: sticky;
  top: 68px;
  max-height: calc(100vh - 84px);
  overflow-y: auto;
  overflow-wrap: anywhere;
}
.figure {
  font-size: 24px;
  line-height: 1.35;
  font-weight: 600;
}
.figure.words {
  font-size: 16px;
  white-space: normal;
}
.lineage h3 {
  margin: 16px 0 4px;
  font-size: 13px;
  color: var(--ink-3);
  font-weight: 500;
}
.how {
  font-size: 13px;
  font-variant-numeric: tabular-nums;
}
.how + .how {
  margin-top: 4px;
}
.lineage li {
  border-top: 1px solid var(--line);
  padding: 7px 0;
  font-size: 13px;
}
.lineage li > p:first-child,
.proof {
  display: flex;
  justify-content: space-between;
  gap: 10px;
}
.tip {
  margin-top: 6px;
  font-size: 13px;
}
@media (max-width: 1100px) {
  .lineage {
    position: sticky;
    top: auto;
    bottom: 0;
    max-height: 45vh;
    border-color: var(--line-strong);
  }
}
</style>
