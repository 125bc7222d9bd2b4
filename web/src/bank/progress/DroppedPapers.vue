<script setup lang="ts">
import { computed, ref } from 'vue'
import { saveFile } from '../../common/client'
import { readDroppedFiles } from '../intake/file-selection'
import { createDelivery, type DeliveredPaper } from './delivery'
import { describeRow, isOpen, type ProgressTable } from './table'

/** Takes a court's whole delivery, and lists the papers that the officer must place himself. */
const props = defineProps<{ table: ProgressTable }>()
const { papers, reading, refusal, rowsWith, add, choose } = createDelivery(props.table)
const SHOWN_STEP = 30
const shownMax = ref(SHOWN_STEP)
const showsUnused = ref(false)
const isOver = ref(false)

const isPlaced = (paper: DeliveredPaper) => rowsWith(paper).length > 0
const counts = computed(() => {
  const unplaced = papers.filter((paper) => !isPlaced(paper))
  const count = (outcome: string) => unplaced.filter((paper) => paper.outcome === outcome).length
  const [unused, faulty] = [count('unused'), count('faulty')]
  const placed = papers.length - unplaced.length
  return { placed, unused, faulty, undecided: unplaced.length - unused - faulty }
})
/** Papers with a number come first, since most scans are leaflets. */
const rank = ({ outcome, case_no: number }: DeliveredPaper) =>
  outcome === 'unused' ? 3 : number ? 0 : outcome === 'faulty' ? 1 : 2
const listed = computed(() =>
  papers
    .filter((paper) =>
      paper.outcome === 'matched'
        ? !isPlaced(paper)
        : paper.outcome !== 'unused' || showsUnused.value || isPlaced(paper),
    )
    .sort((a, b) => rank(a) - rank(b)),
)
const choicesOf = (paper: DeliveredPaper) =>
  new Set([...rowsWith(paper), ...[...paper.candidates, ...props.table.rows].filter(isOpen)])

const onChoice = (paper: DeliveredPaper, event: Event) => {
  const { value } = event.target as HTMLSelectElement
  const row = props.table.rows.find(({ key }) => key === value)
  choose(paper, row)
}
const onPicked = (event: Event) => {
  const input = event.target as HTMLInputElement
  void add([...(input.files ?? [])])
  input.value = ''
}
const onDrop = async ({ dataTransfer }: DragEvent) => {
  isOver.value = false
  if (dataTransfer) await add(await readDroppedFiles(dataTransfer))
}
</script>

<template>
  <section aria-label="法院文书" class="delivery">
    <h2>法院文书 <span class="note">未使用的文件不保存</span></h2>
    <label
      class="drop"
      :class="{ over: isOver }"
      @dragover.prevent="isOver = true"
      @dragleave="isOver = false"
      @drop.prevent="onDrop"
    >
      <input type="file" class="sr" multiple :disabled="!!reading" @change="onPicked" />
      拖入法院送达的全部文件或 ZIP，或点击选择
    </label>
    <p v-if="reading" role="status">
      正在识别<template v-if="reading.of"> {{ reading.done }} / {{ reading.of }}</template>
    </p>
    <p v-else-if="papers.length" role="status">
      已对应 {{ counts.placed }} 份，待选择 {{ counts.undecided }} 份，未使用
      {{ counts.unused }} 份<b v-if="counts.faulty" class="urgent"
        >，无法使用 {{ counts.faulty }} 份</b
      >。
      <button v-if="counts.unused" type="button" class="link" @click="showsUnused = !showsUnused">
        {{ showsUnused ? '收起' : '查看' }}未使用的文件
      </button>
    </p>
    <p v-if="refusal" class="urgent" role="alert">{{ refusal }}</p>
    <ul v-if="listed.length" tabindex="0" aria-label="待选择的文书">
      <li v-for="paper in listed.slice(0, shownMax)" :key="papers.indexOf(paper)">
        <span v-if="!paper.file" translate="no">{{ paper.path }}</span>
        <button
          v-else
          type="button"
          class="link"
          translate="no"
          @click="saveFile(paper.file, paper.file.name)"
        >
          {{ paper.path }}
        </button>
        <span v-if="paper.case_no" class="nowrap">{{ paper.case_no }}</span>
        <span v-if="paper.outcome === 'faulty'" class="urgent">{{ paper.why }}</span>
        <template v-else>
          <span v-if="!isPlaced(paper)" class="soon">{{ paper.why }}</span>
          <select
            :value="rowsWith(paper)[0]?.key ?? ''"
            :aria-label="`${paper.path} 所属案件`"
            @change="onChoice(paper, $event)"
          >
            <option value="">不使用</option>
            <option v-for="row in choicesOf(paper)" :key="row.key" :value="row.key">
              {{ describeRow(row) }} {{ table.describeEntry(row) }}
            </option>
          </select>
        </template>
      </li>
      <li v-if="listed.length > shownMax">
        <button type="button" class="link" @click="shownMax += SHOWN_STEP">
          显示更多（还有 {{ listed.length - shownMax }} 份）
        </button>
      </li>
    </ul>
  </section>
</template>

<style scoped>
.delivery {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--s2);
  font-size: var(--t-table);
}
.drop {
  position: relative;
  padding: 12px 14px;
  border: 1px dashed var(--line-strong);
  border-radius: var(--radius);
  color: var(--brand);
  cursor: pointer;
}
.drop:hover,
.over {
  background: var(--brand-soft);
}
.drop:focus-within {
  outline: 3px solid #e0a100;
}
ul {
  max-height: 220px;
  overflow: auto;
}
li {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 4px 12px;
  padding: 3px 0;
  border-top: 1px solid #e8ecef;
  overflow-wrap: anywhere;
}
li button {
  text-align: left;
}
select {
  max-width: 100%;
  padding: 3px 6px;
  border: 1px solid var(--line-strong);
  border-radius: var(--radius);
  background: var(--paper);
  color: var(--ink);
  font: inherit;
}
</style>
