<script setup lang="ts">
import { computed } from 'vue'
import EmptyState from '../common/EmptyState.vue'
import StatusBadge from '../common/StatusBadge.vue'
import { getDataOrThrow } from '../common/client'
import { longDateTime } from '../common/format'
import { useLoad } from '../common/use-load'
import ListExportButtons from '../common/ListExportButtons.vue'
import type { ExportColumn } from '../common/list-export'
import { bank } from './api-client'
import PageHeader from './ui/PageHeader.vue'

/**
 * The badge for each status of a promise in the bank's compliance declaration. This page lists the
 * promises, each with this installation's evidence that it is kept.
 */
const PROMISE_BADGES = {
  held: { tone: 'ok', word: '已落实' },
  broken: { tone: 'bad', word: '须处理' },
  unproven: { tone: 'wait', word: '尚无记录' },
  operator: { tone: 'info', word: '由本行落实' },
  outside: { tone: 'wait', word: '产品范围外' },
} as const
const { data, error } = useLoad(() => getDataOrThrow(bank.GET('/api/compliance')))
const title = computed(() =>
  Object.entries(PROMISE_BADGES)
    .map(([state, { word }]) => ({
      word,
      n: data.value?.promises.filter((one) => one.state === state).length,
    }))
    .filter(({ n }) => n)
    .map(({ word, n }) => `${word} ${n} 项`)
    .join('，'),
)

const COLUMNS: ExportColumn<NonNullable<typeof data.value>['promises'][number]>[] = [
  ['承诺或规定', (one) => one.promise],
  ['说明', (one) => one.note],
  ['状态', (one) => PROMISE_BADGES[one.state].word],
  ['告警', (one) => one.alarm],
  ['最近记录', (one) => one.result],
  ['日期', (one) => one.at, 'date'],
  ['核查方法', (one) => one.command || '查阅书面材料'],
]
</script>

<template>
  <EmptyState v-if="error" kind="error" title="合规对照加载失败" :says="error" />
  <EmptyState v-else-if="!data" kind="loading" />
  <template v-else>
    <PageHeader :title="title">
      依据本系统截至 {{ longDateTime(data.at) }} 的运行记录，不代替测评结论。对外公示的内容见<a
        href="/about"
        >服务公示</a
      >。
      <template #do>
        <ListExportButtons name="合规对照" :rows="data.promises" :columns="COLUMNS" />
      </template>
    </PageHeader>
    <section class="panel">
      <table class="sheet">
        <thead>
          <tr>
            <th>承诺或规定</th>
            <th>状态</th>
            <th>最近记录</th>
            <th>核查方法</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="one in data.promises" :key="one.key">
            <td>
              {{ one.promise }}
              <p v-if="one.note" class="note">{{ one.note }}</p>
            </td>
            <td>
              <StatusBadge :tone="PROMISE_BADGES[one.state].tone" plain>{{
                PROMISE_BADGES[one.state].word
              }}</StatusBadge>
            </td>
            <td>
              <p v-if="one.alarm" class="urgent">告警：{{ one.alarm }}</p>
              {{ one.result || '—' }}
              <p v-if="one.at" class="note num">{{ longDateTime(one.at) }}</p>
            </td>
            <td>
              <code v-if="one.command" class="mono">{{ one.command }}</code><template v-else
                >查阅书面材料</template
              >
            </td>
          </tr>
        </tbody>
      </table>
    </section>
  </template>
</template>
