<script setup lang="ts">
import { watch } from 'vue'
import EmptyState from '../../common/EmptyState.vue'
import { sendAttemptCount } from '../../common/pending-actions'
import { getDataOrThrow } from '../../common/client'
import { longDate } from '../../common/format'
import { useLoad } from '../../common/use-load'
import ListExportButtons from '../../common/ListExportButtons.vue'
import type { ExportColumn } from '../../common/list-export'
import { court } from '../client'
import { abbreviatePartyNames } from './review-queue'

/**
 * Lists the filings that this court has transferred, which only the receiving court can still open.
 * It is used as a page of its own and below search results.
 */
const props = defineProps<{ searchText?: string }>()
const found = defineModel<number>('found')
const fetchTransferredFilings = (rows?: 'all') =>
  getDataOrThrow(
    court.POST('/api/transfers/find', {
      params: { query: { rows } },
      body: { q: props.searchText ?? '' },
    }),
  )
const { data, error, reload } = useLoad(() => fetchTransferredFilings())
watch([() => props.searchText, sendAttemptCount], reload)
watch(data, (now) => (found.value = now?.transfers.length ?? 0))

const COLUMNS: ExportColumn<NonNullable<typeof data.value>['transfers'][number]>[] = [
  ['日期', (one) => one.at, 'date'],
  ['被告', (one) => one.defendants.join('、')],
  ['编号', (one) => one.reference],
  ['受移送法院', (one) => one.to],
  ['经办人', (one) => one.person],
  ['理由', (one) => one.text],
]
const fetchRowsForExport = async () => (await fetchTransferredFilings('all')).transfers
</script>

<template>
  <div v-if="!searchText" class="top">
    <ListExportButtons
      v-if="data?.transfers.length"
      name="移送记录"
      :rows="fetchRowsForExport"
      :columns="COLUMNS"
      class="beside-title"
    />
    <h1>移送记录</h1>
    <p class="soft">本院最近移出的 200 件。更早的记录请使用上方的查找，导出和打印含全部记录。</p>
  </div>
  <EmptyState v-if="error" kind="error" title="移送记录加载失败" :says="error"
    ><el-button @click="reload">重试</el-button></EmptyState
  >
  <section
    v-if="data?.transfers.length"
    class="panel"
    :class="{ below: searchText }"
    aria-label="已移出的申请"
  >
    <ul>
      <li v-for="(one, i) in data.transfers" :key="i">
        <p>
          <b>{{ abbreviatePartyNames(one.defendants) }}</b>{{ ' '
          }}<span class="num soft">{{ one.reference }}</span>
        </p>
        <p>
          {{ longDate(one.at) }}{{ one.person }}移送{{ one.to
          }}{{ one.text ? `：${one.text}` : '' }}
        </p>
      </li>
    </ul>
  </section>
  <section v-else-if="data && !searchText" class="panel">
    <EmptyState
      kind="empty"
      title="暂无移送记录"
      says="移送其他法院后，此处记录受移送法院、经办人和理由。"
    />
  </section>
</template>

<style scoped>
.top {
  margin-bottom: var(--s4);
}
.below {
  margin-top: var(--s4);
}
li {
  padding: 10px 20px;
  overflow-wrap: anywhere;
}
li + li {
  border-top: 1px solid var(--line);
}
</style>
