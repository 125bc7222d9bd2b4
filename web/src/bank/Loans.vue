<script setup lang="ts">
import { computed, onUnmounted, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import Blank from '../common/Blank.vue'
import Mark from '../common/Mark.vue'
import { taken } from '../common/client'
import { yuan } from '../common/format'
import { useKeys } from '../common/keys'
import { useLoad } from '../common/load'
import { bank } from './client'
import Head from './parts/Head.vue'

/** Any loan, healthy or not, by whatever the customer at the counter can say. What he says stands in
 * the history's state and in no address: addresses are logged. */
const router = useRouter()
const soughtNow = () => (history.state as { sought?: string } | null)?.sought ?? ''
const text = ref(soughtNow())
const cursor = ref(0)
const { data, error, reload } = useLoad(async () => {
  const asked = soughtNow()
  if (!asked) return undefined
  return { asked, ...(await taken(bank.POST('/api/loans/find', { body: { text: asked } }))) }
})
onUnmounted(
  router.afterEach(({ path }) => {
    if (path !== '/loans') return
    text.value = soughtNow()
    cursor.value = 0
    void reload()
  }),
)
const find = () =>
  router.push({ path: '/loans', state: { sought: text.value.trim() }, force: true })
// J, K and Enter act only while nobody types.
watch(data, (now) => {
  if (now?.loans[0] ?? now?.suits[0]) document.querySelector('main')?.focus({ preventScroll: true })
})

const found = computed(() => (error.value ? undefined : data.value))
const loans = computed(() => found.value?.loans ?? [])
const title = computed(() => {
  if (!found.value) return '查一笔贷款'
  const { asked, suits, has_more } = found.value
  const counts = [
    loans.value.length && ` ${loans.value.length} 笔${has_more ? '以上' : ''}贷款`,
    suits.length && ` ${suits.length} 件诉讼`,
  ].filter(Boolean)
  return counts.length ? `“${asked}”找到${counts.join('、')}` : `没有找到“${asked}”`
})
useKeys({
  j: () => (cursor.value = Math.max(0, Math.min(loans.value.length - 1, cursor.value + 1))),
  k: () => (cursor.value = Math.max(0, cursor.value - 1)),
  Enter: () => {
    const [loan, suit] = [loans.value[cursor.value], found.value?.suits[0]]
    if (loan ?? suit) void router.push(loan ? `/loans/${loan.id}` : `/suits/${suit?.reference}`)
  },
})
</script>

<template>
  <Head :title="title">
    您所在机构能看到的贷款都在这里，还清的也在。
    <template #do><RouterLink to="/notices">看写过的通知</RouterLink></template>
  </Head>
  <form class="panel find no-print" role="search" aria-label="查贷款" @submit.prevent="find">
    <el-input
      v-model="text"
      size="large"
      clearable
      placeholder="姓名、单位、合同号、借据号、电话、身份证号、案号"
      aria-label="查找"
    />
    <el-button native-type="submit" type="primary" size="large">查找</el-button>
    <p class="note">保证人的姓名和电话也查得到。号码可以只写后四位，单位可以只写字号。</p>
  </form>
  <div class="stack">
    <Blank v-if="error" kind="error" title="没有查" :says="error" />
    <Blank
      v-if="found?.is_behind"
      kind="partial"
      title="还有贷款没有编入索引，结果可能不全"
      says="刚升级或刚收了大文件时会这样，过几分钟就好。完整的合同号现在就查得到。"
    />
    <section v-if="found && loans.length" class="panel wide" tabindex="0" aria-label="找到的贷款">
      <table class="sheet">
        <thead>
          <tr>
            <th>借款人</th>
            <th>在哪里找到</th>
            <th>合同号</th>
            <th class="right">尚欠本金（元）</th>
            <th>状态</th>
            <th>支行</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="(loan, i) in loans" :key="loan.id" :class="{ cursor: i === cursor }">
            <th scope="row">
              <RouterLink :to="`/loans/${loan.id}`">{{
                loan.borrower || '不知道是谁的'
              }}</RouterLink>
            </th>
            <td>
              <template v-for="(part, k) in loan.found_in?.split(found.asked)" :key="k"
                ><b v-if="k">{{ found.asked }}</b
                >{{ part }}</template
              >
            </td>
            <td class="num soft">{{ loan.contract_no }}</td>
            <td class="right num">{{ loan.left && yuan(loan.left) }}</td>
            <td>
              <Mark :tone="loan.tone">{{ loan.state }}</Mark>
            </td>
            <td class="soft nowrap">{{ loan.sub_branch }}</td>
          </tr>
        </tbody>
      </table>
    </section>
    <p v-if="found?.has_more" class="note">只列出了最新的。请写全一些，或者改用号码。</p>
    <section v-if="found?.suits.length" class="panel wide" tabindex="0" aria-label="找到的诉讼">
      <table class="sheet">
        <thead>
          <tr>
            <th>诉讼</th>
            <th>案号</th>
            <th>事项编号</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="suit in found.suits" :key="suit.reference">
            <th scope="row">
              <RouterLink :to="`/suits/${suit.reference}`">{{ suit.borrower }}</RouterLink>
            </th>
            <td class="num">{{ suit.case_number ?? '还没有' }}</td>
            <td class="num soft">{{ suit.reference }}</td>
          </tr>
        </tbody>
      </table>
    </section>
    <section v-else-if="found && !loans.length" class="panel">
      <Blank
        kind="empty"
        title="换一个说法试试"
        says="合同号最准；名称请从姓或字号写起。别的机构的贷款，请那家支行的同事查。"
      />
    </section>
  </div>
</template>

<style scoped>
.find {
  display: grid;
  grid-template-columns: minmax(0, 560px) auto;
  justify-content: start;
  gap: 6px 10px;
  padding: 16px;
  margin-bottom: var(--s4);
}
.find p {
  grid-column: 1 / -1;
}
.stack {
  grid-template-columns: minmax(0, 1fr);
}
.cursor > * {
  background: var(--brand-soft);
}
.sheet .cursor > th {
  background: var(--brand-soft);
  box-shadow: inset 3px 0 var(--brand);
}
</style>
