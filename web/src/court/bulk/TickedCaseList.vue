<script
  setup
  lang="ts"
  generic="Row extends ListedCase & { on: string; judge?: string; amount?: string }"
>
import { computed, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import EmptyState from '../../common/EmptyState.vue'
import { formatDateWithYearIfFar, formatYuan } from '../../common/format'
import { hasPermission, session } from '../../common/session'
import CaseNumberAndDefendants from '../cases/CaseNumberAndDefendants.vue'
import { caseKeyString, type ListedCase } from './chosen-cases'

/**
 * A list in which the user ticks the cases to handle in bulk. A page holds the most cases that can
 * be chosen at once. The filters are kept in the URL, so that they survive a visit to a case.
 */
const props = defineProps<{
  name: string
  /** The stages among which the user chooses, and the key of the one whose cases `group` holds. */
  stages: { key: string; name: string; total: number }[]
  stage: string
  group: { total: number; rows: Row[] }
  dateTitle: string
  casesMax: number
  emptyHint: string
}>()
const emit = defineEmits<{ show: [rows: Row[]]; start: [rows: Row[]] }>()
const route = useRoute()
const router = useRouter()
const today = computed(() => session.value?.today ?? '')

const days = computed(() => [...new Set(props.group.rows.map((row) => row.on))])
const judges = computed(() => [...new Set(props.group.rows.flatMap((row) => row.judge ?? []))])
const day = computed(() => days.value.find((one) => one === route.query.on) ?? '')
const judge = computed(() => judges.value.find((one) => one === route.query.judge) ?? '')
const filtered = computed(() =>
  props.group.rows.filter(
    (row) => (!day.value || row.on === day.value) && (!judge.value || row.judge === judge.value),
  ),
)
const pages = computed(() => Math.max(1, Math.ceil(filtered.value.length / props.casesMax)))
const page = computed(() =>
  Math.min(pages.value, Math.max(1, Math.floor(Number(route.query.page)) || 1)),
)
const rows = computed(() =>
  filtered.value.slice((page.value - 1) * props.casesMax, page.value * props.casesMax),
)
const setListFiltersInUrl = (query: Record<string, string | number>) =>
  router.replace({ query: { ...route.query, page: undefined, ...query } })
const selectedOptionValue = (event: Event) => (event.target as HTMLSelectElement).value

const chosen = ref<string[]>([])
watch(
  () => rows.value.map(caseKeyString).join(),
  () => {
    chosen.value = []
    emit('show', rows.value)
  },
  { immediate: true },
)
const areAllChosen = computed({
  get: () => !!rows.value.length && chosen.value.length === rows.value.length,
  set: (all) => (chosen.value = all ? rows.value.map(caseKeyString) : []),
})
const startWithChosen = () =>
  emit(
    'start',
    rows.value.filter((row) => chosen.value.includes(caseKeyString(row))),
  )
</script>

<template>
  <section class="panel" :aria-label="name">
    <div class="bar">
      <fieldset class="choices" aria-label="阶段">
        <label v-for="one in stages" :key="one.key"
          ><input
            type="radio"
            name="stage"
            :checked="stage === one.key"
            @change="setListFiltersInUrl({ stage: one.key })"
          />
          {{ one.name }} <span class="num">{{ one.total }}</span></label
        >
      </fieldset>
      <label v-if="days.length > 1"
        >{{ dateTitle
        }}<select :value="day" @change="setListFiltersInUrl({ on: selectedOptionValue($event) })">
          <option value="">全部</option>
          <option v-for="one in days" :key="one" :value="one">
            {{ formatDateWithYearIfFar(today, one) }}
          </option>
        </select></label
      >
      <label v-if="judges.length > 1"
        >法官<select
          :value="judge"
          @change="setListFiltersInUrl({ judge: selectedOptionValue($event) })"
        >
          <option value="">全部</option>
          <option v-for="one in judges" :key="one">{{ one }}</option>
        </select></label
      >
    </div>
    <EmptyState v-if="!rows.length" kind="empty" title="暂无案件" :says="emptyHint" />
    <template v-else>
      <table class="grid">
        <thead>
          <tr>
            <th scope="col" class="tick">
              <input v-model="areAllChosen" type="checkbox" aria-label="选择本页全部案件" />
            </th>
            <th scope="col" class="case">案号和被告</th>
            <th scope="col" class="day">{{ dateTitle }}</th>
            <th scope="col" class="sum right">标的额（元）</th>
            <th scope="col">待处理事项</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="row in rows" :key="caseKeyString(row)">
            <td>
              <input
                v-model="chosen"
                type="checkbox"
                :value="caseKeyString(row)"
                :aria-label="`选择${row.case_number}`"
              />
            </td>
            <td><CaseNumberAndDefendants :court-case="row" /></td>
            <td>
              {{ formatDateWithYearIfFar(today, row.on) }}
              <p v-if="!hasPermission('desk.rule') || !row.judge" class="soft">
                {{ row.judge ?? '未分案' }}
              </p>
            </td>
            <td class="num right">{{ row.amount && formatYuan(row.amount) }}</td>
            <td>
              <slot :row="row" />
            </td>
          </tr>
        </tbody>
      </table>
      <div class="bar foot no-print">
        <el-button type="primary" :disabled="!chosen.length" @click="startWithChosen"
          >批量办理{{ chosen.length ? ` ${chosen.length} 件` : '' }}</el-button
        >
        <span class="soft">勾选本页的案件，一次至多 {{ casesMax }} 件。</span>
        <span v-if="group.total > group.rows.length" class="soft"
          >仅列出最早的 {{ group.rows.length }} 件。</span
        >
        <template v-if="pages > 1">
          <el-button
            class="push"
            data-moves
            :disabled="page === 1"
            @click="setListFiltersInUrl({ page: page - 1 })"
            >上一页</el-button
          >
          <span class="num">第 {{ page }} 页，共 {{ pages }} 页</span>
          <el-button
            data-moves
            :disabled="page === pages"
            @click="setListFiltersInUrl({ page: page + 1 })"
            >下一页</el-button
          >
        </template>
      </div>
    </template>
  </section>
</template>

<style scoped src="../cases/case-tables.css"></style>
<style scoped src="../ui/form-fields.css"></style>
<style scoped src="./bulk.css"></style>
<style scoped>
.case {
  width: 24%;
}
.day {
  width: 100px;
}
.sum {
  width: 120px;
}
</style>
