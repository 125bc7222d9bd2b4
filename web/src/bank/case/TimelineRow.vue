<script setup lang="ts">
import { computed, nextTick, ref, shallowRef, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import StatusBadge from '../../common/StatusBadge.vue'
import { formatYuan } from '../../common/format'
import OperativePartEntry from '../judgment/OperativePartEntry.vue'
import { continueJudgments } from '../judgment/next-judgment'
import MotionCard from '../motions/MotionCard.vue'
import MenuButton from '../ui/MenuButton.vue'
import type { PageAction, Values } from '../ui/types'
import ActionForm from './ActionForm.vue'
import StageDetails from './StageDetails.vue'
import StageItems from './StageItems.vue'
import type { CaseAction, CaseRow } from './types'
import { useCase } from './use-case'

/** One line of the timeline. Its title opens its details, and its menu corrects or revokes it. */
const props = defineProps<{ row: CaseRow; showsDetails: boolean }>()
const theCase = useCase()
const route = useRoute()
const router = useRouter()

const hasDetails = computed(() => {
  const { notes, stages, questions, motion, submission } = props.row
  return !!(
    notes.length + stages.length + questions.length ||
    motion ||
    submission?.statements.length
  )
})
/** A row that has opened by itself stays open, so that the result of an action on it is seen. */
const isOpen = ref(props.showsDetails)
watch(
  () => props.row.isOpen || route.hash === `#${props.row.key}`,
  (needsAttention) => (isOpen.value ||= needsAttention),
  { immediate: true },
)
watch(
  () => props.showsDetails,
  (showsAll) => (isOpen.value = showsAll),
)

const chosen = shallowRef<CaseAction>()
const choose = async (action: CaseAction) => {
  chosen.value = undefined
  await nextTick()
  if (!theCase.follow(action)) chosen.value = action
}

const root = ref<HTMLElement>()
const entering = computed(() =>
  props.row.stages.some(({ key }) => key === 'judgment') ? theCase.entering : undefined,
)
// A navigation first scrolls the page to the top, so this scrolls one frame later.
watch(entering, (action) => action && requestAnimationFrame(() => root.value?.scrollIntoView()), {
  immediate: true,
})
const sendOrders = async (action: PageAction, values: Values) => {
  await theCase.send({ ...action, route: 'judged' } as CaseAction, values)
  isOpen.value = true
  const { reference: suit, borrower: who = '' } = theCase.page
  void continueJudgments({ suit, who }, router)
}
const isRecovered = computed(
  () => props.row.kind === 'money' && !props.row.uncounted && !props.row.amount?.startsWith('-'),
)
const label = computed(() => {
  const { motion, stages, stage } = props.row
  return motion?.title ?? stages.find(({ key }) => key === stage)?.name
})
</script>

<template>
  <li
    :id="row.motion?.reference"
    ref="root"
    class="event"
    :class="[row.kind, { entered: row.entry }]"
  >
    <component :is="row.motion ? 'article' : label ? 'section' : 'div'" :aria-label="label">
      <div class="line">
        <time v-if="row.on" class="num soft" :datetime="row.on">{{ row.on }}</time>
        <span v-else class="soft">日期不详</span>
        <p class="what">
          <component
            :is="hasDetails ? 'button' : 'span'"
            class="title"
            :class="{ void: row.isVoid, routine: row.is_routine || row.kind === 'memo' }"
            :translate="row.kind === 'memo' ? 'no' : undefined"
            v-bind="hasDetails ? { type: 'button', 'aria-expanded': isOpen } : {}"
            @click="isOpen = !isOpen"
            >{{ row.what }}</component
          >
          <span v-if="row.hour" class="num">{{ row.hour }}</span>
          <span
            v-if="row.says"
            class="says"
            :class="{ note: row.kind === 'money' }"
            :translate="row.kind === 'memo' ? 'no' : undefined"
            >{{ row.says }}</span
          >
          <span v-if="row.marks.length" class="state">
            <StatusBadge v-for="{ word, tone } in row.marks" :key="word" :tone="tone" plain>{{
              word
            }}</StatusBadge>
          </span>
          <button
            v-for="action in row.remedies"
            :key="action.key + action.name"
            type="button"
            class="link no-print"
            @click="choose(action)"
          >
            {{ action.name }}
          </button>
          <slot />
        </p>
        <p class="end">
          <template v-for="({ name, href, isDownload }, i) in row.links" :key="i">
            <a v-if="href && isDownload" :href="href" download>{{ name }}</a>
            <a v-else-if="href" :href="href" target="_blank" rel="noopener">{{ name }}</a>
            <span v-else class="note">{{ name }}（尚未从法院取回）</span>
          </template>
          <span v-if="row.by" class="note">{{ row.by }}</span>
          <span v-if="row.place" class="note">{{ row.place }}</span>
          <span v-if="row.uncounted" class="note">{{ row.uncounted }}</span>
          <span v-if="row.amount" class="num" :class="{ recovered: isRecovered }">{{
            formatYuan(row.amount)
          }}</span>
        </p>
        <MenuButton
          v-if="row.acts.length"
          :name="`操作：${row.kind === 'memo' ? '备注' : row.what}`"
          :items="row.acts"
          is-compact
          @choose="choose"
        />
      </div>
      <ActionForm
        v-if="chosen"
        class="below"
        :action="chosen"
        :run="theCase.send"
        @close="chosen = undefined"
      />
      <div v-if="hasDetails && (isOpen || entering)" class="below details">
        <StageDetails
          v-for="stage in row.stages"
          :key="stage.key"
          :stage="stage"
          :is-guest="stage.key !== row.stage"
          :is-marked="row.marks.some(({ word }) => word === stage.state)"
        />
        <dl v-if="row.submission?.statements.length" class="pairs">
          <template v-for="(statement, i) in row.submission.statements" :key="i">
            <dt>{{ statement.name }}</dt>
            <dd class="says">{{ statement.says }}</dd>
          </template>
        </dl>
        <MotionCard v-if="row.motion" :motion="row.motion" @done="theCase.reload" />
        <p v-for="note in row.notes" :key="note" class="note">{{ note }}</p>
        <StageItems :items="row.questions" />
      </div>
      <div v-else-if="row.warnings.length" class="below details">
        <p v-for="words in row.warnings" :key="words" class="soft">{{ words }}</p>
      </div>
      <OperativePartEntry
        v-if="entering"
        :key="entering.key"
        class="entry"
        :reference="theCase.page.reference"
        :action="entering"
        :send="sendOrders"
        @close="theCase.entering = undefined"
      />
    </component>
  </li>
</template>

<style scoped>
.event {
  padding: 6px 0;
  border-top: 1px solid #e8ecef;
  scroll-margin-top: 60px;
}
.line {
  display: grid;
  grid-template-columns: 88px minmax(0, 1fr) fit-content(34%) 26px;
  gap: 0 12px;
  align-items: start;
  line-height: 24px;
}
.what,
.end,
.state {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 0 12px;
  overflow-wrap: anywhere;
}
.end {
  justify-content: flex-end;
}
.state :deep(.mark) {
  white-space: normal;
  align-items: baseline;
}
.state :deep(svg) {
  align-self: center;
}
.title {
  padding: 0;
  border: 0;
  background: none;
  font-weight: 600;
  text-align: left;
}
button.title {
  cursor: pointer;
}
button.title::after {
  content: '';
  display: inline-block;
  width: 5px;
  height: 5px;
  margin: 0 0 2px 5px;
  border: solid var(--line-strong);
  border-width: 0 1.5px 1.5px 0;
  transform: rotate(-45deg);
}
button.title[aria-expanded='true']::after {
  transform: rotate(45deg);
}
button.title:hover {
  color: var(--brand);
}
.routine {
  font-weight: 400;
  color: var(--ink-2);
}
.void {
  text-decoration: line-through;
}
.says {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
.memo .says {
  flex: 1 1 60%;
}
.recovered {
  color: var(--ok);
  font-weight: 600;
}
.below {
  margin: 6px 0 4px 100px;
}
.details {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 6px;
  font-size: var(--t-table);
  overflow-wrap: anywhere;
}
.entry {
  margin: 8px 0;
}
@media (max-width: 720px) {
  .line {
    grid-template-columns: minmax(0, 1fr) auto 26px;
  }
  .what {
    grid-area: 2 / 1 / 3 / -1;
  }
  .below {
    margin-left: 0;
  }
}
</style>
