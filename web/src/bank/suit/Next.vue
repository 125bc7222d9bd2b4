<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import Blank from '../../common/Blank.vue'
import Mark, { type Tone } from '../../common/Mark.vue'
import { hold, isHeld } from '../../common/acts'
import { taken } from '../../common/client'
import { monthDay, yuan } from '../../common/format'
import { isOver } from '../../common/states'
import { bank } from '../client'
import SuitSeal from '../seals/SuitSeal.vue'
import Changes from './Changes.vue'
import Facts from './Facts.vue'
import Findings from './Findings.vue'
import { answersOf, asksOf, isAsked } from './facts'
import { whenSigned } from './signed'
import type { Finding, Page } from './types'

/** What comes next with this suit, and who does it: draft, review, file. */
const props = defineProps<{ page: Page }>()
const emit = defineEmits<{ done: [reference?: string] }>()

const path = computed(() => ({ id: props.page.reference || props.page.id }))
const isReviewer = computed(() => !props.page.refused.approve)

/** The court has it, and waits for nothing from the bank. */
const isAtCourt = computed(
  () =>
    !!props.page.filed &&
    props.page.filed.state !== 'dropped' &&
    !/^(unsent|supplement)$/.test(props.page.filed.stage),
)
/** It waits for better papers, and nobody has approved any yet. */
const isWaiting = computed(() => !isAtCourt.value && !!props.page.filed?.is_waiting)

/** The records say something else than the papers, and that still matters. */
const changes = computed(() => (isOver(props.page.filed?.stage) ? undefined : props.page.changes))

/** What the last try to draft was told; it goes before what the page says. */
const stopped = ref<Finding[]>()
const findings = computed(() => stopped.value ?? props.page.findings)
const stops = computed(() => findings.value.filter((f) => f.grade === 'stop').length)
const notices = computed(() => findings.value.filter((f) => f.grade === 'notice').length)
const others = computed(() => findings.value.filter((f) => !isAsked(f) || !canDraft.value))
const canDraft = computed(() => !props.page.refused.draft && !isAtCourt.value)
const asks = computed(() =>
  canDraft.value ? asksOf(findings.value, props.page.suit, props.page.suit) : [],
)
const given = ref<Record<string, string>>({})
const decisions = ref<Record<string, string>>({})
watch(asks, (now) => {
  for (const ask of now) given.value[ask.pointer] ??= ask.known
})

const isSettled = computed(() => !!changes.value && !!props.page.is_settled)
const isFresh = computed(
  () =>
    ['none', 'returned'].includes(props.page.state) ||
    (!!changes.value && !isSettled.value) ||
    (props.page.state === 'approved' && isWaiting.value),
)

const title = computed(() => {
  const { state, filed, version } = props.page
  if (isSettled.value) return '起草以后记录有变，已经没有逾期未还的款项'
  if (changes.value)
    return isAtCourt.value ? '交给法院以后记录有变' : `第 ${version} 稿起草以后记录有变，要重新起草`
  if (filed && isAtCourt.value) return ''
  if (state === 'none')
    return stops.value ? `起草以前有 ${stops.value} 处要处理` : '可以起草，再由另一人复核'
  if (state === 'drafted') {
    if (stops.value) return `第 ${version} 稿有 ${stops.value} 处要处理`
    return isReviewer.value ? `第 ${version} 稿等您复核` : `第 ${version} 稿等另一人复核`
  }
  if (state === 'returned') return '复核人退回了这一稿'
  if (state === 'dropped') return '这件诉讼已经放弃'
  if (!filed) return '复核已通过，可以提交法院'
  if (isWaiting.value) return filed.stage === 'supplement' ? '法院要求补正' : '法院没有收'
  return '改好的材料已经复核，可以交回法院'
})
const says = computed(() => {
  const { state, note, refused } = props.page
  if (state === 'returned' || state === 'dropped') return note
  const task = props.page.change_task
  if (task && isAtCourt.value) return `${task.words}。最晚 ${monthDay(task.due_on)}。`
  if (changes.value && isAtCourt.value) return '起诉状里还是原来的。现在没有要办的事。'
  if (isSettled.value)
    return props.page.filed ? '不能再起诉：请复核人撤诉。' : '不能再起诉：请放弃起诉。'
  if (changes.value) return '重新起草以前，不能复核，也不能提交。'
  if (state === 'drafted') return isReviewer.value ? '请先看文书、证据和欠款。' : refused.approve
  if (state === 'approved') return refused.file
  return refused.draft
})

/* --- acts ------------------------------------------------------------------------------------- */

const busy = ref('')
const error = ref('')
const act = async (name: string, run: () => Promise<string | undefined | void>) => {
  busy.value = name
  error.value = ''
  try {
    emit('done', (await run()) ?? undefined)
  } catch (refused) {
    error.value = (refused as Error).message
    // The refusal may come from records that are newer than this page.
    if (name !== 'draft') emit('done')
  }
  busy.value = ''
}

const ask = async () => {
  const answers = answersOf(given.value, props.page.suit) as Record<string, never>
  const said = Object.entries(decisions.value).filter(([, reason]) => reason.trim())
  const body = { answers, decisions: Object.fromEntries(said) }
  const params = { path: path.value }
  return whenSigned(props.page.id, () =>
    taken(bank.POST('/api/suits/{id}/draft', { params, body })),
  )
}
const draft = () =>
  act('draft', async () => {
    let result = await ask()
    // What staff answered for the last draft is no record: it is taken over from there.
    const lost = asksOf(result.findings ?? [], props.page.suit, props.page.suit)
    const isNew = lost.some((a) => a.known && !given.value[a.pointer])
    if (result.outcome === 'stopped' && isNew) {
      for (const a of lost) given.value[a.pointer] ||= a.known
      result = await ask()
    }
    stopped.value = result.outcome === 'drafted' ? undefined : result.findings
    if (result.outcome !== 'drafted') throw new Error(result.why || '没有起草，原因见下面')
    return result.reference
  })

const isConfirmed = ref(false)
const reason = ref('')
const asking = ref<'return' | 'drop' | ''>('')
const here = computed(() => `/suits/${path.value.id}`)
/** None of these can be undone once the server has it, so each waits its ten seconds. */
const decide = (says: string, verb: 'review' | 'file', body: object) => {
  if (isHeld(here.value)) return
  const { borrower, state, version, filed } = props.page
  hold({
    says,
    name: borrower ?? path.value.id,
    page: here.value,
    url: `/api${here.value}/${verb}`,
    body,
    before: { url: `/api${here.value}`, says: { state, version, filed: filed ?? null } },
  })
}
const REVIEWS = { approve: '批准', return: '退回起草人', drop: '放弃起诉' }
const review = (name: keyof typeof REVIEWS) => {
  decide(REVIEWS[name], 'review', {
    act: name,
    version: props.page.version,
    confirm: isConfirmed.value,
    reason: name === 'approve' ? '' : reason.value.trim(),
  })
  asking.value = ''
}
watch(
  () => props.page.state,
  () => (reason.value = ''),
)
watch(
  () => props.page.version,
  () => (isConfirmed.value = false),
)

type Checked = Awaited<ReturnType<typeof askCourt>>
const askCourt = () =>
  taken(bank.POST('/api/suits/{id}/check', { params: { path: path.value }, body: {} }))
const checked = ref<Checked>()
const check = () =>
  act('check', async () => {
    checked.value = await askCourt()
  })
const file = () => decide('提交法院', 'file', {})
const verdictOf = ({ result, errors = [] }: Checked): { tone: Tone; word: string } => {
  const hindered = errors.filter((e) => e.hinders === 'receipt').length
  if (hindered) return { tone: 'bad', word: `法院不会收件：${hindered} 处要改` }
  if (result === 'conflict') return { tone: 'bad', word: '法院在这个编号下收有另一份' }
  if (result === 'repeated') return { tone: 'wait', word: '法院收过同样的一份' }
  if (result !== 'ready') return { tone: 'warn', word: '法院没有给出结论，请再试' }
  return errors.length
    ? { tone: 'warn', word: `法院可以收件，立案前有 ${errors.length} 处要补正` }
    : { tone: 'ok', word: '法院可以收件' }
}
</script>

<template>
  <section v-if="title" class="panel next no-print" aria-label="下一步">
    <div class="head">
      <div>
        <h2>{{ title }}</h2>
        <p v-if="says" class="soft">{{ says }}</p>
        <p v-if="page.clerk_says">法院写道：{{ page.clerk_says }}</p>
        <p v-if="page.filed && isAtCourt">
          <RouterLink :to="`/filings?case=${page.reference}`">看这一件在法院的情况</RouterLink>
        </p>
        <p v-else-if="page.filed">
          <RouterLink :to="`/filings?case=${page.reference}`">看法院要改什么</RouterLink>
        </p>
      </div>
      <p v-if="isHeld(here)" class="soft">已经决定，即将发出。</p>
      <div v-else class="acts">
        <template v-if="page.state === 'drafted' && isReviewer">
          <el-button @click="asking = 'return'">退回起草人</el-button>
          <el-button
            type="primary"
            :disabled="stops > 0 || (notices > 0 && !isConfirmed)"
            @click="review('approve')"
            >批准第 {{ page.version }} 稿</el-button
          >
        </template>
        <template v-if="page.state === 'approved' && !page.refused.file">
          <el-button :loading="busy === 'check'" @click="check">先请法院试算</el-button>
          <el-button type="primary" @click="file">提交法院</el-button>
        </template>
        <el-button
          v-if="canDraft && page.state !== 'dropped'"
          :type="isFresh ? 'primary' : undefined"
          :loading="busy === 'draft'"
          @click="draft"
          >{{ page.state === 'none' ? '起草诉讼' : '重新起草' }}</el-button
        >
        <el-button
          v-if="page.reference && page.state !== 'dropped' && !page.refused.drop && !isAtCourt"
          :type="isSettled ? 'primary' : undefined"
          :text="!isSettled"
          @click="asking = 'drop'"
          >放弃起诉</el-button
        >
      </div>
    </div>
    <SuitSeal
      v-if="page.reference && page.state === 'approved' && !changes"
      :key="page.version"
      :reference="page.reference"
      @done="emit('done')"
    />
    <Changes v-if="changes" :changes="changes" :records="page.new_records" />
    <Blank v-if="error" kind="error" title="没有办成" :says="error" />
    <p v-if="busy === 'draft'" class="soft" role="status">正在整理证据、等法院共签，通常要几秒。</p>

    <form v-if="asking" class="reason" @submit.prevent="review(asking)">
      <label for="reason">{{
        asking === 'return' ? '要改什么？起草人会看到。' : '为什么放弃？'
      }}</label>
      <el-input id="reason" v-model="reason" type="textarea" :rows="2" maxlength="166" />
      <div>
        <el-button native-type="submit" type="primary" :disabled="!reason.trim()">{{
          asking === 'return' ? '退回起草人' : '放弃这件诉讼'
        }}</el-button><el-button @click="asking = ''">取消</el-button>
      </div>
    </form>

    <Findings
      v-if="others.length"
      v-model="decisions"
      :findings="others"
      :can-decide="canDraft && (page.state !== 'approved' || isFresh)"
    />
    <el-checkbox
      v-if="page.state === 'drafted' && isReviewer && notices > 0 && !stops"
      v-model="isConfirmed"
      >这 {{ notices }} 条提醒我看过了，可以起诉</el-checkbox
    >
    <Facts v-if="asks.length" v-model="given" :asks="asks" />

    <div v-if="checked && !changes" class="court" aria-live="polite">
      <p>
        <Mark :tone="verdictOf(checked).tone">{{ verdictOf(checked).word }}</Mark>
        <span v-if="checked.fee?.amount" class="soft"
          >&emsp;受理费约 {{ yuan(checked.fee.amount) }} 元</span
        >
      </p>
      <ol v-if="checked.errors?.length">
        <li v-for="e in checked.errors" :key="e.pointer + e.code">
          {{ e.detail }}<span class="note">&emsp;{{ e.pointer || '整件' }}</span>
        </li>
      </ol>
      <p v-else class="note">试算只查材料的形式，是否立案由法院审查。什么也没有提交。</p>
    </div>
  </section>
</template>

<style scoped>
.next {
  display: grid;
  gap: 14px;
  padding: 16px 20px;
  margin-bottom: var(--s4);
}
.head {
  display: flex;
  flex-wrap: wrap;
  gap: 10px 16px;
  align-items: center;
}
.acts {
  display: flex;
  flex-wrap: wrap;
  gap: 8px;
  margin-left: auto;
}
.acts .el-button {
  margin: 0;
}
.reason {
  display: grid;
  gap: 8px;
  max-width: 620px;
}
.court li {
  margin-top: 6px;
  font-size: 13px;
  overflow-wrap: anywhere;
}
</style>
