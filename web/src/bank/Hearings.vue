<script setup lang="ts">
import { computed, nextTick, ref } from 'vue'
import EmptyState from '../common/EmptyState.vue'
import { getDataOrThrow } from '../common/client'
import { daysLeftText, chineseWeekday } from '../common/format'
import { useLoad } from '../common/use-load'
import { hasPermission, session } from '../common/session'
import ListExportButtons from '../common/ListExportButtons.vue'
import type { ExportColumn } from '../common/list-export'
import { bank } from './api-client'
import type { Hearing } from './progress/types'
import OfficerFilter from './officers/OfficerFilter.vue'
import ActionButtons from './ui/ActionButtons.vue'
import PageHeader from './ui/PageHeader.vue'
import { formatShortDate } from './ui/short-date'
import { sendAction } from './ui/send-action'
import type { PageAction, Values } from './ui/types'

/** Lists all upcoming hearings with their attendees, and shows where one person has a clash. */
const { data, error, reload } = useLoad(() => getDataOrThrow(bank.GET('/api/hearings')), 60)
const officer = ref(0)
const hearings = computed(
  () =>
    data.value?.hearings.filter((one) => !officer.value || one.officer_id === officer.value) ?? [],
)
const title = computed(() => {
  const first = hearings.value.find((one) => !one.goer || one.clash)
  if (first?.clash) return `${formatShortDate(first.on)}${first.goer}开庭冲突，须更换出庭人员`
  if (first) return `${formatShortDate(first.on)}的庭审未指定出庭人员`
  if (!data.value) return '开庭安排'
  return hearings.value.length ? `${hearings.value.length} 场庭审均已指定出庭人员` : '暂无开庭安排'
})
const hearingKey = (hearing: Hearing) => `${hearing.loan} ${hearing.suit}`
const hearingPagePath = (hearing: Hearing) => `/suits/${hearing.suit}?view=course`

/**
 * The open form for choosing an attendee. It is fetched on demand, since it depends on the suit.
 */
const attendeeForm = ref<{ key: string; acts: PageAction[] }>()
const form = ref<InstanceType<typeof ActionButtons>[]>()
const statusMessage = ref<{ says: string; isBad?: boolean }>()
const openAttendeeForm = async (hearing: Hearing) => {
  const params = { path: { id: hearing.loan }, query: { suit: hearing.suit } }
  statusMessage.value = attendeeForm.value = undefined
  try {
    const { acts = [] } = await getDataOrThrow(bank.GET('/api/suits/{id}/hearing', { params }))
    attendeeForm.value = { key: hearingKey(hearing), acts }
    await nextTick()
    if (acts[0]) await form.value?.[0]?.toggleFormOrRunAction(acts[0])
  } catch (refused) {
    statusMessage.value = { says: (refused as Error).message, isBad: true }
  }
}
const assignAttendee = async (hearing: Hearing, action: PageAction, values: Values) => {
  const url = `/api/suits/${hearing.loan}/hearing`
  const answer = await sendAction<{ says: string; has_clash: boolean }>(url, action, values)
  await reload()
  statusMessage.value = { says: `${hearing.borrower}：${answer.says}`, isBad: answer.has_clash }
  attendeeForm.value = undefined
}

const COLUMNS: ExportColumn<Hearing>[] = [
  ['日期', (one) => one.on, 'date'],
  ['时间', (one) => one.hour ?? '见传票'],
  ['法院', (one) => one.court],
  ['法庭', (one) => one.room],
  ['审判员', (one) => one.judge],
  ['被告', (one) => one.borrower],
  ['案号', (one) => one.case_number],
  ['出庭人员', (one) => one.goer ?? '未指定'],
  ['冲突', (one) => one.clash],
  ['经办人', (one) => one.officer],
]
</script>

<template>
  <PageHeader :title="title">
    无人到庭的，案件按撤诉处理。日历文件仅含法院和案号；改期后请重新导出。
    <template v-if="data?.hearings.length" #do>
      <OfficerFilter v-model="officer" />
      <ListExportButtons
        name="开庭安排"
        :rows="hearings"
        :columns="COLUMNS"
        :filter="officer ? `${hearings[0]?.officer ?? ''}经办` : undefined"
      />
      <el-button v-if="data?.mine" tag="a" href="/api/hearings/calendar?whose=mine" download
        >导出本人日历（{{ data.mine }} 场）</el-button
      >
      <el-button tag="a" href="/api/hearings/calendar" download>导出全部日历</el-button>
    </template>
  </PageHeader>
  <p
    v-if="statusMessage"
    class="said no-print"
    :class="statusMessage.isBad ? 'urgent' : 'soft'"
    role="status"
  >
    {{ statusMessage.says }}
  </p>
  <section class="panel wide" tabindex="0" aria-label="开庭">
    <EmptyState v-if="error" kind="error" title="开庭安排加载失败" :says="error">
      <el-button size="small" @click="reload">重试</el-button>
    </EmptyState>
    <EmptyState v-else-if="!data" kind="loading" />
    <EmptyState v-else-if="officer && !hearings.length" kind="empty" title="该经办人暂无开庭安排" />
    <EmptyState
      v-else-if="!hearings.length"
      kind="empty"
      title="法院排定开庭后在此列示"
      says="邮寄送达的传票，请在该案的“期限”中登记。"
    />
    <table v-if="hearings.length" class="sheet">
      <thead>
        <tr>
          <th>日期</th>
          <th>时间</th>
          <th>法院和法庭</th>
          <th>被告和案号</th>
          <th>经办人</th>
          <th>出庭人员</th>
        </tr>
      </thead>
      <tbody v-for="one in hearings" :key="hearingKey(one)">
        <tr>
          <td class="nowrap">
            {{ formatShortDate(one.on) }} 周{{ chineseWeekday(one.on) }}
            <span class="note">{{ daysLeftText(session!.today, one.on) }}</span>
          </td>
          <td class="num">
            <b>{{ one.hour ?? '见传票' }}</b>
          </td>
          <td>
            {{ one.court ?? '见传票' }}
            <p class="note">{{ one.room }} {{ one.judge && `审判员 ${one.judge}` }}</p>
          </td>
          <td>
            <RouterLink :to="hearingPagePath(one)">{{ one.borrower || one.suit }}</RouterLink>
            <p class="note nowrap">{{ one.case_number }}</p>
          </td>
          <td class="nowrap">{{ one.officer }}</td>
          <td>
            <span :class="{ urgent: !one.goer }">{{ one.goer ?? '未指定' }}</span>
            <button
              v-if="hasPermission('suit.assign')"
              type="button"
              class="link no-print"
              @click="openAttendeeForm(one)"
            >
              {{ one.goer ? '更换出庭人员' : '指定出庭人员'
              }}<span class="sr">：{{ one.borrower }}</span>
            </button>
            <p v-if="one.clash" class="urgent">{{ one.clash }}</p>
            <p v-if="one.is_moved" class="soon">按原开庭日期指定，请告知其已改期</p>
          </td>
        </tr>
        <tr v-if="attendeeForm?.key === hearingKey(one)" class="no-print">
          <td colspan="6">
            <ActionButtons
              ref="form"
              :acts="attendeeForm.acts"
              small
              :run="(act, values) => assignAttendee(one, act, values)"
            />
          </td>
        </tr>
      </tbody>
    </table>
  </section>
</template>

<style scoped>
.said {
  margin-bottom: var(--s4);
}
td .link {
  margin-left: 12px;
}
@media screen and (max-width: 600px) {
  .sheet thead {
    display: none;
  }
  .sheet,
  .sheet :is(tbody, tr, td) {
    display: block;
  }
  .sheet td {
    height: auto;
    padding-block: 2px;
    border: 0;
    text-align: left;
  }
  .sheet tbody {
    padding-block: 10px;
    border-bottom: 1px solid var(--el-border-color-lighter);
  }
}
</style>
