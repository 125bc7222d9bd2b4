<script setup lang="ts">
import { computed, ref, toRef, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import StatusBadge from '../../common/StatusBadge.vue'
import { suitStateBadge } from '../../common/case-states'
import { hasPermission } from '../../common/session'
import { keepInput } from '../../common/unsaved-input'
import ReassignCases from '../officers/ReassignCases.vue'
import ScanUploadProgress from '../seals/ScanUploadProgress.vue'
import { STATES, suitOrigin } from '../suit/types'
import { listAddress } from '../suits/url-filter'
import MenuButton from '../ui/MenuButton.vue'
import OpenGrievanceLink from '../ui/OpenGrievanceLink.vue'
import { actionInputName, type FilesByField, type PageAction, type Values } from '../ui/types'
import ActionForm from './ActionForm.vue'
import { furtherActions, progressMenu, type MenuAction } from './menus'
import { actionsAt } from './stages'
import type { CaseAction } from './types'
import { openReceiptForm } from './receipt'
import { useCase } from './use-case'

/**
 * The case's heading with the ways to enter something, and below it the form that one of them has
 * opened. The URL parameter `?motion=KIND` opens a motion's form.
 */
const theCase = useCase()
const route = useRoute()
const router = useRouter()
const page = computed(() => theCase.page)
const origin = computed(() => suitOrigin(page.value.reference))
const caseNumber = computed(() => page.value.filed?.case_number ?? page.value.case_number)
const state = computed(
  () =>
    suitStateBadge({ ...page.value, is_changed: !!page.value.changes }) ?? {
      word: page.value.label,
      tone: STATES[page.value.state],
    },
)

/** What stands below the heading in place of an action's form. */
const wantedMotion = ref('')
const isReassigning = ref(false)
const formNumber = ref(0)
const { has: hasInput } = keepInput('menu', { opened: toRef(theCase, 'opened') })
if (theCase.opened && !hasInput(actionInputName(theCase.opened))) theCase.opened = undefined
const clear = () => {
  theCase.opened = undefined
  theCase.message = theCase.refusal = wantedMotion.value = ''
  isReassigning.value = false
}
const open = (action: CaseAction) => {
  clear()
  theCase.open(action)
}
watch(
  () => theCase.opened,
  (action) => action && formNumber.value++,
  { flush: 'sync' },
)

/* --- 登记进展 --------------------------------------------------------------------------------- */

const OTHER_EVENTS: MenuAction = {
  key: 'others',
  name: '其他事项…',
  route: 'days',
  beginsGroup: true,
  keepsOpen: true,
}
const showsAllEvents = ref(false)
const events = computed(() => {
  const { now, others } = progressMenu(theCase.days, theCase.stages, theCase.timeline)
  return [...now, ...(showsAllEvents.value || !others.length ? others : [OTHER_EVENTS])]
})
const chooseEvent = (action: MenuAction) =>
  action === OTHER_EVENTS ? (showsAllEvents.value = true) : open(action)

/* --- 登记回款 --------------------------------------------------------------------------------- */

/** The long form, for money other than cash and for a voucher's scan. */
const transfer = computed(() =>
  actionsAt('receipt', theCase.stages)
    .map((action) => ({ ...action, name: '登记回款' }))
    .at(0),
)
const takesReceipts = computed(() => theCase.isFiled && hasPermission('suit.mend'))
const openReceipt = async () => {
  if (!takesReceipts.value) return open(transfer.value!)
  clear()
  await openReceiptForm(theCase)
}

/* --- 向法院申请 ------------------------------------------------------------------------------- */

const offers = computed(() =>
  (theCase.motions?.offers ?? []).map((offer) => {
    const action: CaseAction | undefined = offer.act
      ? { ...offer.act, route: 'motions' }
      : offer.missing_day && {
          ...offer.missing_day,
          route: offer.missing_day.event === 'dates' ? 'judged' : 'days',
        }
    return { ...offer, name: offer.act?.name ?? offer.title, action }
  }),
)
const possibleMotions = computed(() => offers.value.filter(({ action }) => action))
const wanted = computed(() => offers.value.find(({ kind }) => kind === wantedMotion.value))
const openMotion = (kind: string) => {
  clear()
  wantedMotion.value = kind
  if (wanted.value?.action) theCase.open(wanted.value.action)
}
/** The parameter is then removed, so that the same link works again. */
watch([() => theCase.motions, () => route.query.motion], async () => {
  const { motion, ...query } = route.query
  if (!theCase.motions || typeof motion !== 'string') return
  await router.replace({ query: { ...query, view: 'course' } })
  openMotion(motion)
})
/** Once a missing day is saved, the motion's own form follows. */
const send = async (action: PageAction, values: Values, files: FilesByField) => {
  await theCase.send(action, values, files)
  if (action.key === 'missing_day') openMotion(wantedMotion.value)
  else wantedMotion.value = ''
}
const isMotion = computed(() =>
  theCase.opened
    ? theCase.opened.route === 'motions' || theCase.opened.key === 'missing_day'
    : !!wanted.value,
)

/* --- 更多 ------------------------------------------------------------------------------------- */

const REASSIGN: CaseAction = { key: 'reassign', name: '移交案件', route: 'task' }
const further = computed((): CaseAction[] => [
  ...furtherActions(theCase.stages, theCase.timeline?.totals),
  { key: 'settle', name: '办理和解', to: `${route.path}?view=settlement`, route: 'task' },
  ...(page.value.officer && hasPermission('suit.assign') ? [REASSIGN] : []),
  { key: 'loan', name: '查看贷款记录', to: `/loans/${page.value.id}`, route: 'task' },
])
const chooseFurther = (action: CaseAction) => {
  if (action !== REASSIGN) return open(action)
  clear()
  isReassigning.value = true
}
const finishReassignment = async (says: string) => {
  await theCase.reload()
  clear()
  theCase.message = says
}
</script>

<template>
  <div class="top">
    <div class="who">
      <div class="line">
        <h1>{{ page.borrower ?? '该笔贷款' }}</h1>
        <StatusBadge :tone="state.tone">{{ state.word }}</StatusBadge>
        <StatusBadge v-if="page.taken_over" tone="wait">依法院清单接管</StatusBadge>
        <span v-if="origin" class="note">{{ origin }}</span>
      </div>
      <p class="soft facts">
        <span v-if="caseNumber || (page.reference && !origin)">{{
          caseNumber || page.reference
        }}</span>
        <span v-if="page.court">{{ page.court }}</span>
        <span v-if="page.officer">经办 {{ page.officer }}</span>
        <OpenGrievanceLink :loan="page.id" />
        <RouterLink :to="listAddress" class="no-print">返回列表</RouterLink>
      </p>
    </div>
    <div class="menus no-print">
      <MenuButton
        v-if="events.length"
        name="登记进展"
        :items="events"
        @open="showsAllEvents = false"
        @choose="chooseEvent"
      />
      <el-button v-if="takesReceipts || transfer" @click="openReceipt">登记回款</el-button>
      <MenuButton
        v-if="possibleMotions.length"
        name="向法院申请"
        :items="possibleMotions"
        @choose="openMotion($event.kind)"
      />
      <MenuButton name="更多" :items="further" @choose="chooseFurther" />
    </div>
  </div>
  <section class="desk no-print" :aria-label="isMotion ? '向法院申请' : '办理'">
    <ActionForm
      v-if="theCase.opened"
      :key="formNumber"
      :action="theCase.opened"
      :run="send"
      @close="theCase.opened = undefined"
    >
      <button
        v-if="transfer && theCase.opened.key === 'receipt'"
        type="button"
        class="link note"
        @click="open(transfer)"
      >
        更多选项：以物抵债、费用、凭证等
      </button>
    </ActionForm>
    <p v-else-if="wanted?.why && !wanted.action" class="panel urgent" role="alert">
      暂无法起草{{ wanted.title }}。{{ wanted.why }}
      <RouterLink
        v-if="wanted.kind === 'amendment'"
        :to="`/loans/${page.id}?back=/suits/${page.reference}`"
        >查看并更正记录</RouterLink
      >
    </p>
    <ReassignCases
      v-else-if="isReassigning"
      :suits="[page.reference]"
      is-opened-by-parent
      @done="finishReassignment"
    />
    <p v-if="theCase.refusal" class="panel urgent" role="alert">{{ theCase.refusal }}</p>
    <p v-if="theCase.errors.motions" class="panel urgent" role="alert">
      申请加载失败：{{ theCase.errors.motions }}
      <button type="button" class="link" @click="theCase.reload">重试</button>
    </p>
    <ScanUploadProgress v-if="theCase.motions?.piles.length" :piles="theCase.motions.piles" />
  </section>
  <p v-if="theCase.message" class="panel said no-print" role="status">{{ theCase.message }}</p>
</template>

<style scoped>
.top {
  position: relative;
  display: flex;
  flex-wrap: wrap;
  align-items: flex-start;
  gap: 8px 16px;
  margin-bottom: var(--s3);
}
.who {
  flex: 1 1 320px;
  min-width: 0;
}
.line,
.menus {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 6px 8px;
}
.menus .el-button {
  margin: 0;
}
h1 {
  overflow-wrap: anywhere;
}
.facts {
  display: flex;
  flex-wrap: wrap;
  gap: 0 16px;
}
.desk > *,
.said {
  margin-bottom: var(--s3);
}
.desk :deep(form) {
  background: var(--paper);
}
p.panel {
  padding: 6px 16px;
}
.said {
  position: sticky;
  z-index: 5;
  top: 56px;
  background: var(--brand-soft);
  font-size: var(--t-table);
}
</style>
