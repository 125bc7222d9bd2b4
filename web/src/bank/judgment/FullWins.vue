<script setup lang="ts">
import { computed, onUnmounted, reactive, ref } from 'vue'
import { useRoute } from 'vue-router'
import EmptyState from '../../common/EmptyState.vue'
import { getDataOrThrow } from '../../common/client'
import { formatYuan } from '../../common/format'
import { bank } from '../api-client'
import PageHeader from '../ui/PageHeader.vue'
import { sendAction } from '../ui/send-action'
import type { Field } from '../ui/types'

/**
 * Accepts together the judgments that grant the whole claim and agree with their paper. It sends the
 * actions of each suit's own page, so the server refuses a part that has changed meanwhile.
 */
const REASON = '判决支持全部诉讼请求'
const LISTED_MAX = 2000
const readOffer = async (id: string) => {
  const page = await getDataOrThrow(
    bank.GET('/api/suits/{id}/judged', { params: { path: { id } } }),
  )
  const [judgment, appeal] = ['judgment', 'appeal'].map((key) =>
    page.stages.find((stage) => stage.key === key),
  )
  return (
    page.full_win && {
      ...page.full_win,
      paper: judgment?.paper,
      accept: judgment?.is_due ? judgment.acts.find(({ key }) => key === 'judgment') : undefined,
      waive: appeal?.acts.find(({ key }) => key === 'waive'),
    }
  )
}
interface Row {
  suit: string
  who: string
  isTicked: boolean
  offer?: Awaited<ReturnType<typeof readOffer>>
  done: string[]
  refusal?: string
}
const rows = reactive<Row[]>([])
const [isBusy, waives, error] = [ref(true), ref(true), ref('')]
let isShown = true
onUnmounted(() => (isShown = false))

const readRow = async (row: Row) => {
  row.offer = await readOffer(row.suit).catch(
    (refused: Error) => void (row.refusal = refused.message),
  )
}
const duties = useRoute().query.duties === 'all' ? 'all' : 'mine'
const load = async () => {
  const query = { duties, open: 'all', rows: LISTED_MAX, loans: LISTED_MAX } as const
  const today = await getDataOrThrow(bank.GET('/api/today', { params: { query } }))
  for (const { code, suit, who } of (today.duties ?? []).flatMap((one) => one.loans ?? [one])) {
    if (!isShown || !suit || !['part_due', 'appeal'].includes(code)) continue
    if (rows.some((row) => row.suit === suit)) continue
    const row: Row = { suit, who, isTicked: true, done: [] }
    await readRow(row)
    rows.push(row)
  }
}
void load()
  .catch((refused: Error) => (error.value = refused.message))
  .finally(() => (isBusy.value = false))

const isOpen = ({ offer }: Row) => !!offer?.accept || (waives.value && !!offer?.waive)
const chosen = computed(() => rows.filter((row) => row.isTicked && isOpen(row)))
const sendRow = async ({ suit, offer, done }: Row) => {
  if (offer?.accept) {
    const url = `/api/suits/${suit}/judged`
    const form = await sendAction<{ fields: Field[] }>(`${url}/reading`, offer.accept, {
      opening: '1',
    })
    const offered = form.fields.map(({ key, known }) => [key, known ?? ''] as const)
    await sendAction(url, offer.accept, Object.fromEntries(offered))
    done.push('判项已采用')
  }
  if (!waives.value || !offer?.waive) return
  await sendAction(`/api/suits/${suit}/days`, offer.waive, { reason: REASON })
  done.push('不上诉已提交复核')
}
const sendChosen = async () => {
  isBusy.value = true
  for (const row of chosen.value) {
    row.refusal = undefined
    await sendRow(row).catch((refused: Error) => (row.refusal = refused.message))
    await readRow(row)
  }
  isBusy.value = false
}
const summary = computed(() => {
  const count = (is: (row: Row) => unknown) => rows.filter(is).length
  const failed = count((row) => row.refusal)
  const done = count((row) => row.done.length && !row.refusal)
  return `已办理 ${done} 件，须逐件核对 ${count((row) => !row.offer)} 件${failed ? `，失败 ${failed} 件` : ''}`
})
</script>

<template>
  <PageHeader title="批量采用判项">
    限于支持全部请求，且法院已将判项与文书主文逐字比对一致的判决。
    <template #do>
      <label><input v-model="waives" type="checkbox" :disabled="isBusy" /> 同时申请不上诉</label>
      <el-button type="primary" :disabled="!chosen.length" :loading="isBusy" @click="sendChosen"
        >办理 {{ chosen.length }} 件</el-button
      >
    </template>
  </PageHeader>
  <EmptyState v-if="error" class="panel" kind="error" title="案件加载失败" :says="error" />
  <EmptyState
    v-else-if="!rows.length && !isBusy"
    class="panel"
    kind="empty"
    title="暂无待采用的判项"
  />
  <section v-else class="panel">
    <p class="bar" role="status">{{ isBusy ? '处理中，请勿关闭页面' : summary }}</p>
    <table class="sheet">
      <thead>
        <tr>
          <th scope="col">案件</th>
          <th scope="col">判项</th>
          <th scope="col">办理情况</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="row in rows" :key="row.suit">
          <td>
            <input
              v-if="isOpen(row)"
              v-model="row.isTicked"
              type="checkbox"
              :disabled="isBusy"
              :aria-label="`选择${row.who}`"
            />
            {{ row.who }}
            <p class="soft">{{ row.offer?.case_number }}</p>
          </td>
          <td v-if="row.offer">
            {{ formatYuan(row.offer.total) }} 元{{
              row.offer.days ? `，生效后 ${row.offer.days} 日内履行` : ''
            }}
            <p class="soft">{{ row.offer.other }}</p>
            <p v-if="row.offer.paper"><a :href="row.offer.paper">下载文书</a></p>
          </td>
          <td v-else>
            <RouterLink :to="`/suits/${row.suit}?view=course&enter=judgment`">逐件核对</RouterLink>
          </td>
          <td>
            {{ row.done.join('，') || (isOpen(row) || !row.offer ? '待办理' : '暂无可办理的事项') }}
            <p v-if="row.refusal" class="urgent" role="alert">{{ row.refusal }}</p>
          </td>
        </tr>
      </tbody>
    </table>
  </section>
</template>
