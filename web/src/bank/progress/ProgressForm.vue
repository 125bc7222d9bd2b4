<script setup lang="ts">
import { computed, nextTick, onUnmounted, useId } from 'vue'
import { onBeforeRouteLeave } from 'vue-router'
import { session } from '../../common/session'
import { areDaysAccepted } from '../../common/typed-day'
import { keepInput } from '../../common/unsaved-input'
import FormField from '../ui/FormField.vue'
import DroppedPapers from './DroppedPapers.vue'
import PastedList from './PastedList.vue'
import ProgressTableRow from './ProgressTableRow.vue'
import { createProgressTable, isOpen, type ProgressStep, type ServedRow } from './table'

/**
 * The shared values, the pasted list and the rows. No day is prefilled, because periods run from
 * these days. The form closes by itself only if it has saved every row that the officer may mean.
 */
const props = defineProps<{ step: ProgressStep; rows: ServedRow[]; otherNames: string[] }>()
const emit = defineEmits<{ close: [says: string] }>()
const table = createProgressTable(props.step, props.rows, session.value!.today, props.otherNames)
const { sharedFields, shownColumns, ticked, hasAllTicked, sending } = table
const { shared, pasted, rowInputs } = table
const { forget } = keepInput(`progress ${props.step.key}`, { shared, pasted, rowInputs })
const id = useId()
const hasItems = props.step.is_repeatable || props.rows.some((row) => row.thing)
const unit = props.rows.some((row) => row.party) ? '人' : hasItems ? '项' : '件'
const takesPapers = table.columns.some(({ kind }) => kind === 'file')

const counted = (rows: unknown[], before: string, after = '') =>
  rows.length ? `${before}${rows.length} ${unit}${after}。` : ''
const saved = computed(() => table.rows.filter((row) => row.saved))
const refused = computed(() => ticked.value.filter(table.refusalOf))
const outcome = computed(() => {
  const repeated = saved.value.filter((row) => row.isRepeated)
  const warned = saved.value.filter((row) => row.warning)
  return [
    counted(saved.value, '已登记 '),
    counted(repeated, '其中 ', '此前已登记，未重复记录'),
    counted(warned, '其中 ', '开庭时间冲突'),
    counted(table.rows.filter(table.isSkipped), '另有 ', '重复，未再登记'),
  ].join('')
})
const unticked = computed(() =>
  table.rows.filter((row) => isOpen(row) && !table.isTicked(row) && !table.isSkipped(row)),
)
const close = () => {
  forget()
  emit('close', outcome.value && `${props.step.name}：${outcome.value}`)
}
const save = async () => {
  if (!areDaysAccepted()) return
  await table.save()
  if (table.isFinished()) return close()
  await nextTick()
  document.querySelector('[data-remarked]')?.scrollIntoView({ block: 'center' })
}

const isSending = () => !!sending.value
const holdPage = (event: Event) => isSending() && event.preventDefault()
addEventListener('beforeunload', holdPage)
onUnmounted(() => removeEventListener('beforeunload', holdPage))
onBeforeRouteLeave(() => !isSending())
</script>

<template>
  <section class="panel" aria-label="登记进展">
    <fieldset :disabled="!!sending">
      <div v-if="table.columns.length" class="above">
        <div role="group" aria-label="共同内容" class="shared">
          <h2>共同内容 <span class="note">填入勾选的各行，各行可另行修改</span></h2>
          <FormField
            v-for="field in sharedFields"
            :id="`${id}${field.key}`"
            :key="field.key"
            v-model="table.shared[field.key]!"
            :field="field"
          />
        </div>
        <div class="stack">
          <DroppedPapers v-if="takesPapers" :table="table" />
          <PastedList :table="table" />
        </div>
      </div>
      <div class="wide" tabindex="0" role="group" aria-label="各案内容">
        <table class="sheet" :aria-label="step.name">
          <thead>
            <tr>
              <th scope="col" class="tick">
                <input
                  type="checkbox"
                  :checked="hasAllTicked"
                  aria-label="全选"
                  @change="table.toggleAll"
                />
              </th>
              <th scope="col">{{ unit === '人' ? '被告' : '案件' }}</th>
              <th v-for="column in shownColumns" :key="column.key" scope="col">
                {{ column.label.replace(/（[^元]*）$/, '') }}
                <p class="offers">
                  <button
                    v-for="name in table.offerNames(column)"
                    :key="name"
                    type="button"
                    class="link"
                    :aria-label="`填入${name}`"
                    @click="table.takeOffer(column, name)"
                  >
                    {{ name }}
                  </button>
                </p>
              </th>
            </tr>
          </thead>
          <ProgressTableRow v-for="row in table.rows" :key="row.key" :table="table" :row="row" />
        </table>
      </div>
    </fieldset>
    <div class="bar foot">
      <el-button type="primary" :disabled="!ticked.length" :loading="!!sending" @click="save"
        >登记 {{ sending?.of ?? ticked.length }} {{ unit }}</el-button
      >
      <template v-if="sending">
        <progress :value="sending.done" :max="sending.of" aria-label="登记进度" />
        <span class="num">{{ sending.done }} / {{ sending.of }}</span>
        <span class="note">请勿离开本页</span>
      </template>
      <template v-else>
        <el-button text @click="close">返回列表</el-button>
        <span role="status"
          >{{ outcome }}<b class="urgent">{{ counted(refused, '', '未登记，原因见各行') }}</b
          >{{ counted(unticked, '', '未勾选') }}</span
        >
      </template>
    </div>
  </section>
</template>

<style scoped>
fieldset {
  min-width: 0;
  margin: 0;
  padding: 0;
  border: 0;
}
.above {
  display: grid;
  grid-template-columns: minmax(0, 2fr) minmax(0, 3fr);
  gap: var(--s4) var(--s6);
  align-items: start;
  padding: var(--s4);
  border-bottom: 1px solid var(--line);
}
.shared {
  display: grid;
  gap: 10px;
}
.above :deep(h2) {
  font-size: var(--t-body);
}
.above :deep(h2 .note) {
  margin-left: var(--s2);
  font-weight: 400;
}
.wide {
  position: relative;
}
thead th + th + th {
  padding-right: 6px;
  padding-left: 6px;
}
.offers {
  display: flex;
  gap: var(--s2);
  font-weight: 400;
}
.tick {
  width: 42px;
}
.foot {
  position: sticky;
  bottom: 0;
  border-top: 1px solid var(--line);
  border-bottom: 0;
  background: var(--paper);
}
progress {
  flex: 1;
  height: 8px;
  accent-color: var(--brand);
}
@media (max-width: 1000px) {
  .above {
    grid-template-columns: minmax(0, 1fr);
  }
}
</style>
