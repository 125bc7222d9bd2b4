<script setup lang="ts">
import { computed, nextTick, reactive, ref } from 'vue'
import type { components } from '../../api/court'
import DayField from '../../common/DayField.vue'
import { monthDay } from '../../common/format'
import { session } from '../../common/session'
import { keepInput } from '../../common/unsaved-input'
import CaseNumberAndDefendants from '../cases/CaseNumberAndDefendants.vue'
import { caseKeyString, type ListedCase, type ReloadCasesCallback } from './chosen-cases'
import { enterDocketStep } from './docket-entry'
import PartyDomicileQuestion from '../cases/PartyDomicileQuestion.vue'
import { ROLES } from '../cases/case-queries'
import {
  PUBLICATION_RULE,
  SERVICE_METHODS,
  publicationText,
  serviceDayLabel,
  serviceMembers,
} from '../cases/service'

/**
 * Records the service of the chosen cases' complaints or judgments. No day is prefilled, because
 * periods run from these dates. Each row is a separate docket entry, and a refused row keeps its
 * input and shows the reason.
 */
type PartyService = components['schemas']['PartyService']
const props = defineProps<{
  code: 'served' | 'decision_served'
  cases: (ListedCase & { parties: PartyService[]; version?: number })[]
  refresh: ReloadCasesCallback
}>()
const paper = computed(() => (props.code === 'served' ? '起诉状' : '判决书'))
interface ServiceInput {
  on?: string
  method?: string
  domicile?: string
}
const typed = reactive(new Map<string, ServiceInput>())
keepInput(props.code, { typed })
const refusals = reactive(new Map<string, string>())
const groups = computed(() =>
  props.cases.map((courtCase) => ({
    courtCase,
    rows: courtCase.parties.map((party) => {
      const key = `${caseKeyString(courtCase)}/${party.party}`
      const isEntered = !!(party.served_on ?? party.publication?.published_on)
      const method = party.was_published ? 'publication' : ''
      return { ...party, method, domicile: '', ...typed.get(key), key, isEntered }
    }),
  })),
)
type ServiceRow = (typeof groups.value)[number]['rows'][number]
const unservedRows = computed(() =>
  groups.value.flatMap(({ rows }) => rows.filter((row) => !row.isEntered)),
)
const publishedCount = computed(
  () =>
    groups.value.flatMap(({ rows }) => rows).filter((row) => row.isEntered && !row.served_on)
      .length,
)
const summary = computed(() => {
  if (publishedCount.value)
    return `${publishedCount.value} 人公告期未满，尚未送达；期满后由系统登记。`
  return unservedRows.value.length ? '' : `以上${paper.value}均已送达。`
})
const filled = computed(() => unservedRows.value.filter((row) => row.on))
const editServiceRow = (rowKey: string, edits: ServiceInput) =>
  typed.set(rowKey, { ...typed.get(rowKey), ...edits })

const common = reactive({
  on: props.code === 'served' ? '' : (session.value?.today ?? ''),
  method: '',
})
const fills = computed((): [string, (role: string) => boolean][] =>
  props.code === 'served'
    ? [['全部', () => true]]
    : [
        ['全部', () => true],
        ['原告', (role) => role === 'plaintiff'],
        ['其他当事人', (role) => role !== 'plaintiff'],
      ],
)
/** A party whom ordinary service has not reached gets another way only in his own row. */
const fillRowsForRole = (fits: (role: string) => boolean) => {
  for (const row of unservedRows.value)
    if (
      fits(row.role) &&
      (!(row.was_published || row.failed_on) || common.method === 'publication')
    )
      editServiceRow(row.key, { ...common })
}

const left = ref(0)
const entered = ref(0)
/**
 * A second service on another day would move the party's deadlines. So each entry names the version
 * that the table shows, or the one that the entry before it made.
 */
const recordServiceOnParty = async (seen: ListedCase & { version?: number }, row: ServiceRow) => {
  if (!row.method) return '本次未登记：请选择送达方式'
  const steps = [
    ...(row.domicile_question && row.domicile ? [{ code: 'domicile', result: row.domicile }] : []),
    { code: props.code, paper: row.paper, ...serviceMembers(row.on!, row.method) },
  ]
  for (const step of steps) {
    const { version, failure } = await enterDocketStep(seen, { party: row.party, ...step })
    if (failure) return failure
    seen.version &&= version
  }
  return undefined
}
/** The case decides, because the answer to this or an earlier request may have been lost. */
const isEnteredAsTyped = ({ key, on, method }: ServiceRow) => {
  const now = groups.value.flatMap(({ rows }) => rows).find((row) => row.key === key)
  return on === (method === 'publication' ? now?.publication?.published_on : now?.served_on)
}
const recordServiceForFilledRows = async () => {
  if (left.value) return
  left.value = filled.value.length
  refusals.clear()
  for (const { courtCase, rows } of groups.value) {
    const filledRows = rows.filter((row) => row.on && !row.isEntered)
    const seen = { ...courtCase }
    const failures = new Map<ServiceRow, string | undefined>()
    for (const row of filledRows) failures.set(row, await recordServiceOnParty(seen, row))
    if (filledRows.length) await props.refresh([courtCase])
    for (const [row, failure] of failures)
      if (failure && !isEnteredAsTyped(row)) refusals.set(row.key, failure)
      else entered.value++
    left.value -= filledRows.length
  }
  await nextTick()
  document.querySelector('[data-refused]')?.scrollIntoView({ block: 'center' })
}
const selectedOptionValue = (event: Event) => (event.target as HTMLSelectElement).value
</script>

<template>
  <div>
    <div v-if="unservedRows.length" class="bar">
      <label for="served-on">{{ serviceDayLabel(common.method) }}</label>
      <DayField id="served-on" v-model="common.on" :latest="session?.today" />
      <fieldset class="choices" aria-label="送达方式">
        <label v-for="(word, method) in SERVICE_METHODS" :key="method"
          ><input v-model="common.method" type="radio" name="way" :value="method" />
          {{ word }}</label
        >
      </fieldset>
      <el-button
        v-for="[name, fits] in fills"
        :key="name"
        :disabled="!common.on || !common.method || left > 0"
        @click="fillRowsForRole(fits)"
        >填入{{ name }}</el-button
      >
    </div>
    <table class="grid" :aria-label="`${paper}送达`">
      <thead>
        <tr>
          <th scope="col" class="case">案号和被告</th>
          <th scope="col">当事人</th>
          <th scope="col" class="day">送达或公告刊登日期</th>
          <th scope="col" class="way">送达方式</th>
        </tr>
      </thead>
      <tbody v-for="{ courtCase, rows } in groups" :key="caseKeyString(courtCase)">
        <tr v-for="(row, i) in rows" :key="row.key">
          <td v-if="i === 0" :rowspan="rows.length">
            <CaseNumberAndDefendants :court-case="courtCase" />
          </td>
          <td>
            {{ ROLES[row.role] }} {{ row.label }}
            <p v-if="row.publication && !row.isEntered" class="refusal">
              {{ publicationText(row.publication) }}
            </p>
            <p v-if="row.failed_on && !row.isEntered" class="soft">
              {{ monthDay(row.failed_on) }}未能送达
            </p>
            <PartyDomicileQuestion
              v-if="row.domicile_question && !row.isEntered"
              :model-value="row.domicile"
              :name="row.label"
              :why="row.domicile_question"
              @update:model-value="editServiceRow(row.key, { domicile: $event })"
            />
            <p v-if="refusals.has(row.key)" class="refusal" role="alert" data-refused>
              {{ refusals.get(row.key) }}
            </p>
          </td>
          <td v-if="row.served_on" colspan="2">{{ monthDay(row.served_on) }}已送达</td>
          <td v-else-if="row.isEntered" colspan="2">{{ publicationText(row.publication!) }}</td>
          <template v-else>
            <td>
              <DayField
                :model-value="row.on"
                :label="`${row.label}的${serviceDayLabel(row.method)}`"
                :latest="session?.today"
                @update:model-value="editServiceRow(row.key, { on: `${$event ?? ''}` })"
              />
            </td>
            <td>
              <select
                :value="row.method"
                :aria-label="`${row.label}的送达方式`"
                @change="editServiceRow(row.key, { method: selectedOptionValue($event) })"
              >
                <option value="" disabled>请选择</option>
                <option v-for="(word, method) in SERVICE_METHODS" :key="method" :value="method">
                  {{ word }}
                </option>
              </select>
            </td>
          </template>
        </tr>
      </tbody>
    </table>
    <div class="bar foot">
      <template v-if="unservedRows.length">
        <el-button
          type="primary"
          :disabled="!filled.length"
          :loading="left > 0"
          @click="recordServiceForFilledRows"
          >登记送达（{{ filled.length }} 人）</el-button
        >
        <span class="soft">请按送达回证填写。未填日期的不登记。公告{{ PUBLICATION_RULE }}</span>
      </template>
      <span role="status" :class="{ refusal: refusals.size }"
        >{{ entered ? `已登记 ${entered} 人。` : '' }}{{ left ? `还有 ${left} 人。` : ''
        }}{{ refusals.size ? `${refusals.size} 人登记失败，原因见各行。` : '' }}{{ summary }}</span
      >
    </div>
  </div>
</template>

<style scoped src="../cases/case-tables.css"></style>
<style scoped src="../ui/form-fields.css"></style>
<style scoped src="./bulk.css"></style>
<style scoped>
.grid td:not([rowspan]) {
  vertical-align: middle;
}
.day {
  width: 180px;
}
.way {
  width: 130px;
}
</style>
