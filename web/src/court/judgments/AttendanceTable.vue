<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { sendAttemptCount } from '../../common/pending-actions'
import { getDataOrThrow } from '../../common/client'
import DayField from '../../common/DayField.vue'
import { monthDay } from '../../common/format'
import StatusBadge from '../../common/StatusBadge.vue'
import { session } from '../../common/session'
import { court } from '../client'
import { useSending } from '../ui/sending'
import { ROLES, WAYS, type Attendance, type AttendanceRow } from '../cases/case-queries'

/**
 * Enters the attendance of all parties in one or many cases with one click. The rows start with the
 * server's proposals, and the user's changes survive a reload of the cases.
 */
const props = defineProps<{ cases: Attendance[] }>()
const emit = defineEmits<{ entered: [] }>()
type AttendanceInput = Pick<AttendanceRow, 'result' | 'came_on' | 'way'>
const changes = reactive(new Map<string, Partial<AttendanceInput>>())

const groups = computed(() =>
  props.cases.map((one) => ({
    one,
    rows: one.parties.map((row) => {
      const key = [one.organisation, one.reference, one.hearing_on, row.party].join('/')
      return { ...row, ...changes.get(key), key, is_entered: row.is_entered && !changes.has(key) }
    }),
  })),
)
const rows = computed(() => groups.value.flatMap((group) => group.rows))
const open = computed(() => rows.value.filter((row) => !row.is_entered))
const lacksWay = computed(() => open.value.filter((row) => row.result === 'absent' && !row.way))
const lacking = computed(() =>
  open.value.filter((row) => row.result === 'absent' && !(row.came_on && row.way)),
)
const change = (key: string, said: Partial<AttendanceInput>) =>
  changes.set(key, { ...changes.get(key), ...said })
const methodIn = (event: Event) =>
  (event.target as HTMLSelectElement).value as AttendanceInput['way']
const fillMethods = (way: AttendanceInput['way']) => {
  for (const row of lacksWay.value) change(row.key, { way })
}
const setDefendants = (result: AttendanceInput['result']) => {
  for (const row of open.value) if (row.role === 'defendant') change(row.key, { result })
}
const summons = ref<Partial<AttendanceInput>>({ came_on: '' })
const setSummons = () => {
  const { came_on, way } = summons.value
  for (const row of open.value)
    if (row.result === 'absent')
      change(row.key, { came_on: came_on || row.came_on, way: way ?? row.way })
}

const { isSending, refusal, attempt } = useSending()
const send = () =>
  attempt(async () => {
    const cases = groups.value
      .map(({ one: { organisation, reference, hearing_on = '' }, rows: own }) => ({
        organisation,
        reference,
        hearing_on,
        parties: own
          .filter((row) => !row.is_entered)
          .map(({ party, result, came_on, way }) =>
            result === 'absent' ? { party, result, came_on, way } : { party, result },
          ),
      }))
      .filter((one) => one.parties.length)
    await getDataOrThrow(court.POST('/api/attendance', { body: { cases } }))
    changes.clear()
    sendAttemptCount.value++
    emit('entered')
  })
</script>

<template>
  <form @submit.prevent="send">
    <div v-if="cases.length > 1 && open.length" class="bar">
      <span>未登记的被告均设为</span>
      <el-button @click="setDefendants('present')">到庭</el-button>
      <el-button @click="setDefendants('absent')">未到庭</el-button>
      <label class="push" for="all-summons">未到庭者的传票</label>
      <DayField id="all-summons" v-model="summons.came_on" :latest="session?.today" />
      <label
        ><select
          :value="summons.way ?? ''"
          aria-label="未到庭者的传票送达方式"
          @change="summons.way = methodIn($event)"
        >
          <option value="" disabled>送达方式</option>
          <option v-for="(word, way) in WAYS" :key="way" :value="way">{{ word }}</option>
        </select></label
      >
      <el-button :disabled="!summons.came_on && !summons.way" @click="setSummons"
        >填入全部</el-button
      >
    </div>
    <table class="grid" aria-label="出庭情况">
      <thead>
        <tr>
          <th scope="col">当事人</th>
          <th scope="col">出庭</th>
          <th scope="col">传票送达日期</th>
          <th scope="col">送达方式</th>
        </tr>
      </thead>
      <tbody v-for="{ one, rows: own } in groups" :key="`${one.organisation}/${one.reference}`">
        <tr v-if="cases.length > 1">
          <th colspan="4" scope="rowgroup">
            {{ one.case_number }} {{ one.hearing_on && monthDay(one.hearing_on) }}开庭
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
                  @change="change(row.key, { result })"
                />
                {{ word }}</label
              >
            </fieldset>
          </td>
          <template v-if="row.result === 'absent'">
            <td>
              <DayField
                :model-value="row.came_on"
                :label="`${row.label}的传票送达日期`"
                :latest="session?.today"
                @update:model-value="change(row.key, { came_on: `${$event ?? ''}` })"
              />
            </td>
            <td>
              <select
                :value="row.way ?? ''"
                :aria-label="`${row.label}的传票送达方式`"
                @change="change(row.key, { way: methodIn($event) })"
              >
                <option value="" disabled>请选择</option>
                <option v-for="(word, way) in WAYS" :key="way" :value="way">{{ word }}</option>
              </select>
            </td>
          </template>
          <td v-else colspan="2" />
        </tr>
      </tbody>
    </table>
    <div v-if="open.length" class="send" :class="{ foot: cases.length > 1 }">
      <p class="soft">
        未登记的各行是预填内容：未提交过材料的被告预填为未到庭，传票按起诉状的送达记录预填。请对照庭审笔录和送达回证核对。
      </p>
      <p v-if="lacksWay.length > 1">
        {{ lacksWay.length }} 人的送达方式未填，均填为
        <el-button v-for="(word, way) in WAYS" :key="way" size="small" @click="fillMethods(way)">{{
          word
        }}</el-button>
      </p>
      <p v-if="refusal" class="refusal" role="alert" tabindex="0">本次均未登记。{{ refusal }}</p>
      <el-button
        type="primary"
        native-type="submit"
        :disabled="!!lacking.length"
        :loading="isSending"
        >登记出庭情况（{{ open.length }} 人）</el-button
      >
      <span v-if="lacking.length" class="soft">
        {{ lacking.length }} 名未到庭当事人的传票送达日期或方式未填</span
      >
    </div>
  </form>
</template>

<style scoped src="../cases/cases.css"></style>
<style scoped src="../ui/fields.css"></style>
<style scoped src="../sitting/sitting.css"></style>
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
