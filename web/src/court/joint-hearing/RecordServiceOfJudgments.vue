<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import EmptyState from '../../common/EmptyState.vue'
import { postJson } from '../../common/client'
import DayField from '../../common/DayField.vue'
import { monthDay } from '../../common/format'
import { session } from '../../common/session'
import CaseNumberAndDefendants from '../cases/CaseNumberAndDefendants.vue'
import { casePagePath } from '../cases/case-actions'
import {
  caseKeyString,
  type ReloadCasesCallback,
  type JointHearingCase,
} from './joint-hearing-cases'
import { ROLES } from '../cases/case-queries'
import {
  PUBLICATION_RULE,
  SERVICE_METHODS,
  publicationText,
  serviceDayLabel,
  serviceMembers,
} from '../cases/service'

/**
 * Records the service of the selected cases' judgments. No day is prefilled, because appeal periods
 * run from these dates. Each row is a separate docket entry, and a refused row keeps its input and
 * shows the reason.
 */
const props = defineProps<{ cases: JointHearingCase[]; refresh: ReloadCasesCallback }>()
interface ServiceDateAndMethod {
  on?: string
  method?: string
}
const typed = reactive(new Map<string, ServiceDateAndMethod>())
const refusals = reactive(new Map<string, string>())
const groups = computed(() =>
  props.cases
    .filter((courtCase) => courtCase.judgment)
    .map((courtCase) => ({
      courtCase,
      rows: courtCase.judgment!.parties.map((party) => {
        const key = `${caseKeyString(courtCase)}/${party.party}`
        const isEntered = !!(party.served_on ?? party.publication?.published_on)
        const method = party.was_published ? 'publication' : ''
        return { ...party, method, ...typed.get(key), key, isEntered }
      }),
    })),
)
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
  return unservedRows.value.length ? '' : '以上判决书均已送达。'
})
const filled = computed(() => unservedRows.value.filter((row) => row.on))
const editServiceRow = (rowKey: string, edits: ServiceDateAndMethod) =>
  typed.set(rowKey, { ...typed.get(rowKey), ...edits })

const common = reactive({ on: session.value?.today ?? '', method: '' })
const FILLS = [
  ['全部', () => true],
  ['原告', (role: string) => role === 'plaintiff'],
  ['其他当事人', (role: string) => role !== 'plaintiff'],
] as const
/** A party whose complaint was published gets another way only in his own row. */
const fillRowsForRole = (fits: (role: string) => boolean) => {
  for (const row of unservedRows.value)
    if (fits(row.role) && (!row.was_published || common.method === 'publication'))
      editServiceRow(row.key, { ...common })
}

const isSending = ref(false)
const entered = ref(0)
const recordServiceOnParty = async (
  courtCase: JointHearingCase,
  row: ServiceDateAndMethod & { key: string; party: number },
) => {
  if (!row.method) return void refusals.set(row.key, '请选择送达方式')
  const step = { code: 'decision_served', party: row.party, ...serviceMembers(row.on!, row.method) }
  try {
    await postJson(`/api${casePagePath(courtCase)}/docket`, step)
    entered.value++
  } catch (refused) {
    refusals.set(row.key, (refused as Error).message)
  }
}
const recordServiceForFilledRows = async () => {
  if (isSending.value) return
  isSending.value = true
  refusals.clear()
  for (const { courtCase, rows } of groups.value) {
    const filledRows = rows.filter((row) => row.on && !row.isEntered)
    for (const row of filledRows) await recordServiceOnParty(courtCase, row)
    if (filledRows.length) await props.refresh([courtCase])
  }
  isSending.value = false
  document.querySelector('[data-refused]')?.scrollIntoView({ block: 'center' })
}
const refusedCount = computed(
  () => unservedRows.value.filter((row) => refusals.has(row.key)).length,
)
const selectedOptionValue = (event: Event) => (event.target as HTMLSelectElement).value
</script>

<template>
  <EmptyState
    v-if="!groups.length"
    kind="empty"
    title="暂无待送达的判决书"
    says="判决登记后，在此登记各当事人的送达日期。"
  />
  <div v-else>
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
        v-for="[name, fits] in FILLS"
        :key="name"
        :disabled="!common.on || !common.method || isSending"
        @click="fillRowsForRole(fits)"
        >填入{{ name }}</el-button
      >
    </div>
    <table class="grid" aria-label="判决书送达">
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
            <p
              v-if="!row.isEntered && refusals.has(row.key)"
              class="refusal"
              role="alert"
              data-refused
            >
              未登记：{{ refusals.get(row.key) }}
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
          :loading="isSending"
          @click="recordServiceForFilledRows"
          >登记送达（{{ filled.length }} 人）</el-button
        >
        <span class="soft">请按送达回证填写。未填日期的不登记。公告{{ PUBLICATION_RULE }}</span>
      </template>
      <span role="status" :class="{ refusal: refusedCount }"
        >{{ entered ? `已登记 ${entered} 人。` : ''
        }}{{ refusedCount ? `${refusedCount} 人登记失败，原因见各行。` : '' }}{{ summary }}</span
      >
    </div>
  </div>
</template>

<style scoped src="../cases/case-tables.css"></style>
<style scoped src="../ui/form-fields.css"></style>
<style scoped src="./joint-hearing.css"></style>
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
