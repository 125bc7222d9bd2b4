<script setup lang="ts">
import { computed, shallowRef, watch } from 'vue'
import HolidayNote from '../../common/HolidayNote.vue'
import type { components } from '../../api/court'
import { hasPendingAction, sendAttemptCount } from '../../common/pending-actions'
import EmptyState from '../../common/EmptyState.vue'
import { getDataOrThrow } from '../../common/client'
import { formatDateWithYearIfFar, daysBetween, daysLeftText } from '../../common/format'
import { useKeyboardShortcuts } from '../../common/keyboard'
import { useLoad } from '../../common/use-load'
import StatusBadge from '../../common/StatusBadge.vue'
import { hasPermission, session } from '../../common/session'
import ListExportButtons from '../../common/ListExportButtons.vue'
import type { ExportColumn } from '../../common/list-export'
import { keepOpenForm } from '../../common/unsaved-input'
import { isDocketStepPending } from '../cases/case-actions'
import { court } from '../client'
import { defendantDocumentUrl, defendantsPagePath } from './defendant-actions'
import ComplaintServiceForm from './ComplaintServiceForm.vue'
import ForwardDocumentsForm from './ForwardDocumentsForm.vue'

/** Lists the documents that the clerk must serve or forward, the earliest deadline first. */
const { data, error, isLoading, reload } = useLoad(
  () => getDataOrThrow(court.GET('/api/forwards')),
  60,
)
watch(sendAttemptCount, reload)
const serving = shallowRef<components['schemas']['ForwardRow']>()
keepOpenForm('service', { serving })
const forwarding = shallowRef<components['schemas']['ForwardRow']>()
const today = computed(() => session.value?.today ?? '')
const groups = computed(() =>
  [
    { name: '被告提交的材料', ...data.value!.papers },
    { name: '待送达被告', ...data.value!.services },
  ].filter((group) => group.total),
)
const dueDateBadgeTone = (dueDate: string) => {
  const days = daysBetween(today.value, dueDate)
  return days < 0 ? 'bad' : days <= 1 ? 'warn' : 'wait'
}
const heading = computed(() => {
  const total = data.value!.papers.total + data.value!.services.total
  const tones = groups.value.flatMap((group) =>
    group.rows.map((row) => row.on && dueDateBadgeTone(row.on)),
  )
  const [late, soon] = ['bad', 'warn'].map((tone) => tones.filter((t) => t === tone).length)
  if (!total) return '暂无待送达或转送的材料'
  return [`${total} 件待送达或转送`, late && `${late} 件已超期`, soon && `${soon} 件今明两日到期`]
    .filter(Boolean)
    .join('，')
})
useKeyboardShortcuts({ Escape: () => (serving.value = forwarding.value = undefined) })

const fetchRowsForExport = async () => {
  const all = await getDataOrThrow(
    court.GET('/api/forwards', { params: { query: { rows: 'all' } } }),
  )
  return [...all.papers.rows, ...all.services.rows]
}
const COLUMNS: ExportColumn<components['schemas']['ForwardRow']>[] = [
  ['截止日期', (row) => row.on, 'date'],
  ['材料', (row) => row.label ?? row.title],
  ['被告', (row) => row.name],
  ['案号', (row) => row.case_number ?? row.reference],
]
</script>

<template>
  <EmptyState v-if="error" kind="error" title="列表加载失败" :says="error"
    ><el-button @click="reload">重试</el-button></EmptyState
  >
  <EmptyState v-if="!data && isLoading" kind="loading" />
  <template v-if="data">
    <ListExportButtons
      v-if="groups.length"
      name="送达和转送"
      :rows="fetchRowsForExport"
      :columns="COLUMNS"
      class="beside-title"
    />
    <h1>{{ heading }}</h1>
    <p class="soft">
      起诉状应在立案后 5 日内发送被告。被告的材料应在收到后 5 日内转送，转送前原告无法查看。
      <RouterLink v-if="data.services.total > 1" to="/cases/pretrial?stage=served"
        >批量登记送达</RouterLink
      >
    </p>
    <template v-for="group in groups" :key="group.name">
      <h2>
        {{ group.name }} {{ group.total }} 件<span
          v-if="group.total > group.rows.length"
          class="note"
          >（仅列出最早到期的 {{ group.rows.length }} 件）</span
        >
      </h2>
      <table class="panel grid" :aria-label="group.name">
        <thead>
          <tr>
            <th scope="col" class="due">截止日期</th>
            <th scope="col">材料</th>
            <th scope="col">被告和案号</th>
            <th scope="col" class="act">操作</th>
          </tr>
        </thead>
        <tbody>
          <tr
            v-for="row in group.rows"
            :key="[defendantsPagePath(row), row.place, row.paper, row.title].join()"
          >
            <td v-if="row.on">
              <b class="num">{{ formatDateWithYearIfFar(today, row.on) }}</b><br /><StatusBadge
                :tone="dueDateBadgeTone(row.on)"
                plain
                clock
                >{{ daysLeftText(today, row.on) }}</StatusBadge
              ><HolidayNote :on="row.on" short />
            </td>
            <td v-else class="soft">无期限</td>
            <td>
              <a
                v-if="row.paper"
                :href="defendantDocumentUrl(row, row, row.paper)"
                target="_blank"
                rel="noopener"
                >{{ row.label }}</a
              >
              <template v-else>{{ row.title }}</template>
            </td>
            <td>
              {{ row.name }}<br /><RouterLink :to="defendantsPagePath(row)">{{
                row.case_number ?? row.reference
              }}</RouterLink>
            </td>
            <td>
              <el-button
                v-if="row.act === 'serve'"
                size="small"
                :disabled="isDocketStepPending(row, { code: 'served', party: row.place })"
                @click="serving = row"
                >登记送达</el-button
              >
              <RouterLink v-else-if="row.act === 'allow'" :to="defendantsPagePath(row)"
                >审核委托</RouterLink
              >
              <el-button
                v-else-if="hasPermission('desk.pass')"
                size="small"
                :disabled="hasPendingAction(defendantsPagePath(row))"
                @click="forwarding = row"
                >转送本案材料</el-button
              >
            </td>
          </tr>
        </tbody>
      </table>
    </template>
    <ForwardDocumentsForm
      v-if="forwarding"
      :key="defendantsPagePath(forwarding)"
      :court-case="forwarding"
      @close="forwarding = undefined"
    />
    <ComplaintServiceForm
      v-if="serving"
      :key="defendantsPagePath(serving) + serving.place"
      :court-case="serving"
      :defendant="serving"
      @close="serving = undefined"
    />
  </template>
</template>

<style scoped src="../cases/case-tables.css"></style>
<style scoped>
h2 {
  margin: 20px 0 8px;
}
table {
  table-layout: fixed;
}
.due,
.act {
  width: 16%;
}
</style>
