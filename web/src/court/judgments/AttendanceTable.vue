<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { sendAttemptCount } from '../../common/pending-actions'
import { getDataOrThrow } from '../../common/client'
import DayField from '../../common/DayField.vue'
import { monthDay } from '../../common/format'
import StatusBadge from '../../common/StatusBadge.vue'
import { session } from '../../common/session'
import { keepDialogInput } from '../../common/unsaved-input'
import { court } from '../client'
import { useFormSubmission } from '../ui/form-submission'
import { ROLES, type HearingAttendance, type PartyAttendance } from '../cases/case-queries'
import { SERVICE_METHODS, serviceDayLabel } from '../cases/service'

/**
 * Records the hearing attendance of all parties in one or more cases with a single submission. The
 * server prefills the rows, and the user's edits are kept when the cases are reloaded.
 */
const props = defineProps<{ cases: HearingAttendance[] }>()
const emit = defineEmits<{ entered: [] }>()
type AttendanceInput = Pick<PartyAttendance, 'result' | 'came_on' | 'published_on' | 'way'>
const changes = reactive(new Map<string, Partial<AttendanceInput>>())
keepDialogInput('attendance', { changes })

const groups = computed(() =>
  props.cases.map((courtCase) => ({
    courtCase,
    rows: courtCase.parties.map((row) => {
      const key = [
        courtCase.organisation,
        courtCase.reference,
        courtCase.hearing_on,
        row.party,
      ].join('/')
      return { ...row, ...changes.get(key), key, is_entered: row.is_entered && !changes.has(key) }
    }),
  })),
)
const rows = computed(() => groups.value.flatMap((group) => group.rows))
const unrecordedRows = computed(() => rows.value.filter((row) => !row.is_entered))
const rowsWithoutMethod = computed(() =>
  unrecordedRows.value.filter((row) => row.result === 'absent' && !row.way),
)
/** The member that holds the day which the user types for a summons of this way. */
const dayMember = (way: AttendanceInput['way']) =>
  way === 'publication' ? 'published_on' : 'came_on'
const incompleteRows = computed(() =>
  unrecordedRows.value.filter(
    (row) => row.result === 'absent' && !(row[dayMember(row.way)] && row.way),
  ),
)
const editAttendanceRow = (rowKey: string, edits: Partial<AttendanceInput>) =>
  changes.set(rowKey, { ...changes.get(rowKey), ...edits })
const selectedServiceMethod = (event: Event) =>
  (event.target as HTMLSelectElement).value as AttendanceInput['way']
const fillMissingServiceMethods = (method: AttendanceInput['way']) => {
  for (const row of rowsWithoutMethod.value) editAttendanceRow(row.key, { way: method })
}
const setAllDefendantsAttendance = (result: AttendanceInput['result']) => {
  for (const row of unrecordedRows.value)
    if (row.role === 'defendant') editAttendanceRow(row.key, { result })
}
const summons = ref<Partial<AttendanceInput>>({ came_on: '' })
const applySummonsToAbsentParties = () => {
  const { came_on, way } = summons.value
  for (const row of unrecordedRows.value)
    if (row.result === 'absent')
      editAttendanceRow(row.key, {
        way: way ?? row.way,
        ...(came_on && { [dayMember(way ?? row.way)]: came_on }),
      })
}

const { isSending, refusal, attempt } = useFormSubmission()
const submitAttendance = () =>
  attempt(async () => {
    const cases = groups.value
      .map(({ courtCase: { organisation, reference, hearing_on = '' }, rows: caseRows }) => ({
        organisation,
        reference,
        hearing_on,
        parties: caseRows
          .filter((row) => !row.is_entered)
          .map(({ party, result, way, ...row }) =>
            result === 'absent'
              ? { party, result, way, [dayMember(way)]: row[dayMember(way)] }
              : { party, result },
          ),
      }))
      .filter((courtCase) => courtCase.parties.length)
    await getDataOrThrow(court.POST('/api/attendance', { body: { cases } }))
    changes.clear()
    sendAttemptCount.value++
    emit('entered')
  })
</script>

<template>
  <form @submit.prevent="submitAttendance">
    <div v-if="cases.length > 1 && unrecordedRows.length" class="bar">
      <span>未登记的被告均设为</span>
      <el-button @click="setAllDefendantsAttendance('present')">到庭</el-button>
      <el-button @click="setAllDefendantsAttendance('absent')">未到庭</el-button>
      <label class="push" for="all-summons">未到庭者的传票</label>
      <DayField id="all-summons" v-model="summons.came_on" :latest="session?.today" />
      <label
        ><select
          :value="summons.way ?? ''"
          aria-label="未到庭者的传票送达方式"
          @change="summons.way = selectedServiceMethod($event)"
        >
          <option value="" disabled>送达方式</option>
          <option v-for="(word, way) in SERVICE_METHODS" :key="way" :value="way">{{ word }}</option>
        </select></label
      >
      <el-button :disabled="!summons.came_on && !summons.way" @click="applySummonsToAbsentParties"
        >填入全部</el-button
      >
    </div>
    <table class="grid" aria-label="出庭情况">
      <thead>
        <tr>
          <th scope="col">当事人</th>
          <th scope="col">出庭</th>
          <th scope="col">传票送达或公告刊登日期</th>
          <th scope="col">送达方式</th>
        </tr>
      </thead>
      <tbody
        v-for="{ courtCase, rows: own } in groups"
        :key="`${courtCase.organisation}/${courtCase.reference}`"
      >
        <tr v-if="cases.length > 1">
          <th colspan="4" scope="rowgroup">
            {{ courtCase.case_number }}
            {{ courtCase.hearing_on && monthDay(courtCase.hearing_on) }}开庭
          </th>
        </tr>
        <tr v-for="row in own" :key="row.key">
          <td>
            {{ ROLES[row.role] }} {{ row.label }}
            <StatusBadge v-if="!row.is_entered" tone="wait" plain>未登记</StatusBadge>
          </td>
          <td>
            <fieldset class="choices" :aria-label="`${row.label}是否到庭`">
              <label v-for="(word, result) in { present: '到庭', absent: '未到庭' }" :key="result"
                ><input
                  type="radio"
                  :name="row.key"
                  :checked="row.result === result"
                  @change="editAttendanceRow(row.key, { result })"
                />
                {{ word }}</label
              >
            </fieldset>
          </td>
          <template v-if="row.result === 'absent'">
            <td>
              <DayField
                :model-value="row[dayMember(row.way)]"
                :label="`${row.label}的传票${serviceDayLabel(row.way)}`"
                :latest="session?.today"
                @update:model-value="
                  editAttendanceRow(row.key, { [dayMember(row.way)]: `${$event ?? ''}` })
                "
              />
            </td>
            <td>
              <select
                :value="row.way ?? ''"
                :aria-label="`${row.label}的传票送达方式`"
                @change="editAttendanceRow(row.key, { way: selectedServiceMethod($event) })"
              >
                <option value="" disabled>请选择</option>
                <option v-for="(word, way) in SERVICE_METHODS" :key="way" :value="way">
                  {{ word }}
                </option>
              </select>
            </td>
          </template>
          <td v-else colspan="2" />
        </tr>
      </tbody>
    </table>
    <div v-if="unrecordedRows.length" class="send" :class="{ foot: cases.length > 1 }">
      <p class="soft">
        未登记的各行是预填内容：未提交过材料的被告预填为未到庭，传票按起诉状的送达记录预填。请对照庭审笔录和送达回证核对。
      </p>
      <p v-if="rowsWithoutMethod.length > 1">
        {{ rowsWithoutMethod.length }} 人的送达方式未填，均填为
        <el-button
          v-for="(word, way) in SERVICE_METHODS"
          :key="way"
          size="small"
          @click="fillMissingServiceMethods(way)"
          >{{ word }}</el-button
        >
      </p>
      <p v-if="refusal" class="refusal" role="alert" tabindex="0">本次均未登记。{{ refusal }}</p>
      <el-button
        type="primary"
        native-type="submit"
        :disabled="!!incompleteRows.length"
        :loading="isSending"
        >登记出庭情况（{{ unrecordedRows.length }} 人）</el-button
      >
      <span v-if="incompleteRows.length" class="soft">
        {{ incompleteRows.length }} 名未到庭当事人的传票送达日期或方式未填</span
      >
    </div>
  </form>
</template>

<style scoped src="../cases/case-tables.css"></style>
<style scoped src="../ui/form-fields.css"></style>
<style scoped src="../bulk/bulk.css"></style>
<style scoped>
table {
  table-layout: fixed;
}
.grid td {
  vertical-align: middle;
}
thead th:first-child {
  width: 36%;
}
thead th:last-child {
  width: 16%;
}
.send {
  padding: 12px;
  border-top: 1px solid var(--line);
}
.refusal {
  max-height: 20vh;
  overflow-y: auto;
}
.send p {
  margin-bottom: 8px;
}
</style>
