<script setup lang="ts">
import { computed, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import EmptyState from '../../common/EmptyState.vue'
import ListExportButtons from '../../common/ListExportButtons.vue'
import { caseStageLabel } from '../../common/case-states'
import { getDataOrThrow } from '../../common/client'
import { useLoad } from '../../common/use-load'
import { bank } from '../api-client'
import { listAddress } from '../suits/url-filter'
import { PROPERTY_TAB, VIEWS } from '../suits/views'
import PageHeader from '../ui/PageHeader.vue'
import ViewTabs from '../ui/ViewTabs.vue'
import PropertyTable from './PropertyTable.vue'
import { COLUMNS, PRINTED_COLUMNS } from './property'

/** The tab 财产 of the list of cases. The server sorts its rows and cuts them into pages. */
const SELECTIONS = {
  all: '全部财产',
  frozen: '保全中',
  lapsed: '保全已失效',
  unfrozen: '未保全',
  auction: '处置中',
}
type Selection = keyof typeof SELECTIONS
const route = useRoute()
const router = useRouter()
const show = computed(
  () => (Object.keys(SELECTIONS).find((key) => key === route.query.show) ?? 'all') as Selection,
)
const page = computed(() => Math.max(1, Math.trunc(Number(route.query.page)) || 1))
const fetchRows = (query: { page: number } | { rows: 'all' }) =>
  getDataOrThrow(bank.GET('/api/property', { params: { query: { show: show.value, ...query } } }))
const { data, error, reload } = useLoad(() => fetchRows({ page: page.value }))
const isShown = () => route.path === PROPERTY_TAB.path
watch([show, page], () => isShown() && reload())
watch(
  () => route.fullPath,
  (address) => isShown() && (listAddress.value = address),
  { immediate: true },
)

const count = computed(() => data.value?.counts[show.value] ?? 0)
const pages = computed(() => Math.ceil(count.value / (data.value?.page_rows ?? 1)))
const turnTo = async (number: number, selection = show.value) => {
  await router.replace({ query: { show: selection, page: number } })
  scrollTo(0, 0)
}
const tabs = [...VIEWS.filter((tab) => !tab.isFilter), PROPERTY_TAB]
const openTab = (view: string) =>
  view !== PROPERTY_TAB.key && router.push({ path: '/suits', query: { view } })
</script>

<template>
  <PageHeader
    :title="data ? `财产 ${data.counts.all} 项，保全中 ${data.counts.frozen} 项` : '财产'"
  >
    <template #do>
      <ListExportButtons
        v-if="count"
        name="财产清单"
        :rows="async () => (await fetchRows({ rows: 'all' })).rows"
        :columns="COLUMNS"
        :printed-columns="PRINTED_COLUMNS"
        :filter="SELECTIONS[show]"
      />
    </template>
  </PageHeader>
  <section class="panel" aria-label="财产">
    <ViewTabs
      :model-value="PROPERTY_TAB.key"
      :views="tabs"
      label="贷款和案件分类"
      @update:model-value="openTab"
    />
    <div class="bar no-print" role="group" aria-label="财产分类">
      <el-button
        v-for="(name, key) in SELECTIONS"
        :key="key"
        size="small"
        :type="key === show ? 'primary' : undefined"
        plain
        :aria-pressed="key === show"
        @click="turnTo(1, key)"
        >{{ name }} {{ data?.counts[key] }}</el-button
      >
      <span class="note">按保全到期日排列</span>
    </div>
    <EmptyState v-if="error" kind="error" title="财产加载失败" :says="error">
      <el-button size="small" @click="reload">重试</el-button>
    </EmptyState>
    <EmptyState v-else-if="!data" kind="loading" />
    <EmptyState v-else-if="!data.rows.length" kind="empty" title="暂无符合条件的财产" />
    <div v-else class="wide">
      <PropertyTable :rows="data.rows" end-heading="案件">
        <template #end="{ row: { suit, officer, progress } }">
          <RouterLink :to="`/suits/${suit.reference}?view=property`">{{
            suit.borrower || suit.contract_no
          }}</RouterLink>
          {{ caseStageLabel(progress) }}
          <p class="note">{{ suit.case_number || suit.contract_no }} {{ officer }}</p>
        </template>
      </PropertyTable>
    </div>
    <nav v-if="pages > 1 || page > 1" class="bar pages no-print" aria-label="翻页">
      <el-button size="small" :disabled="page <= 1" @click="turnTo(page - 1)">上一页</el-button>
      <span class="num">第 {{ page }} 页，共 {{ pages }} 页</span>
      <el-button size="small" :disabled="page >= pages" @click="turnTo(page + 1)">下一页</el-button>
    </nav>
  </section>
</template>

<style scoped>
.bar {
  border-top: 1px solid var(--line);
}
.bar :deep(.el-button) {
  margin: 0;
}
.pages {
  justify-content: center;
  border-bottom: 0;
}
</style>
