import {
  computed,
  inject,
  nextTick,
  onUnmounted,
  provide,
  reactive,
  ref,
  shallowRef,
  watch,
} from 'vue'
import type { InjectionKey } from 'vue'
import { useRouter } from 'vue-router'
import { getDataOrThrow, postJson } from '../../common/client'
import { hasPermission } from '../../common/session'
import { useLoad } from '../../common/use-load'
import { provideInputScope } from '../../common/unsaved-input'
import { bank } from '../api-client'
import { FOLLOW_S } from '../motions/motions'
import type { EditableSuitFacts, SuitPageData } from '../suit/types'
import { lastRefusal, sendAction } from '../ui/send-action'
import type { FilesByField, PageAction, Values } from '../ui/types'
import { buildRows } from './rows'
import { listStages } from './stages'
import type { CaseAction } from './types'

interface LoadedSuit {
  page: SuitPageData
  facts?: EditableSuitFacts
  reload: () => Promise<void>
}
const COURT_S = 30

/** Loads the timeline, the deadlines and the motions, and again whenever the suit is loaded. */
const useCaseData = (suit: LoadedSuit, isFiled: () => boolean) => {
  const path = { id: suit.page.reference || suit.page.id }
  const timeline = useLoad(() =>
    getDataOrThrow(bank.GET('/api/suits/{id}/timeline', { params: { path } })),
  )
  const days = useLoad(() =>
    getDataOrThrow(bank.GET('/api/suits/{id}/days', { params: { path, query: { next: 'todo' } } })),
  )
  const motions = useLoad(async () =>
    isFiled()
      ? getDataOrThrow(bank.GET('/api/suits/{id}/motions', { params: { path } }))
      : undefined,
  )
  const isSending = () =>
    !!motions.data.value?.motions.some(({ state }) => state === 'sending') ||
    !!motions.data.value?.piles.some((pile) => !pile.is_done)
  motions.startPolling(FOLLOW_S, isSending)
  motions.startPolling(COURT_S)
  watch(
    () => motions.data.value?.motions.map(({ state, version }) => state + version).join(),
    (_, before) => before !== undefined && void suit.reload(),
  )

  let loading: Promise<unknown> | undefined
  watch(
    () => suit.page,
    () => (loading = Promise.all([timeline.reload(), days.reload(), motions.reload()])),
  )
  const reload = async () => {
    await suit.reload()
    await nextTick()
    await loading
  }
  return { timeline, days, motions, reload }
}

const createCase = (suit: LoadedSuit) => {
  const { id: loan, reference } = suit.page
  const router = useRouter()
  const isRegistered = computed(() => !!suit.page.filed?.case_number || !!suit.page.is_at_counter)
  const isFiled = computed(() => !!suit.page.filed || isRegistered.value)
  const { timeline, days, motions, reload } = useCaseData(suit, () => isFiled.value)

  const stages = computed(() => (timeline.data.value ? listStages(timeline.data.value) : []))
  const joined = computed(
    () =>
      timeline.data.value &&
      buildRows({
        page: suit.page,
        timeline: timeline.data.value,
        stages: stages.value,
        motions: motions.data.value?.motions ?? [],
        edits: suit.facts?.story ?? [],
        may: hasPermission,
      }),
  )

  const here = `/api/suits/${reference || loan}`
  const post = async (action: CaseAction, values: Values, files?: FilesByField) => {
    if (action.route === 'task')
      return void (await postJson('/api/filings/done', {
        reference,
        filing: reference,
        task: action.key,
      }))
    const elsewhere = { days: `/api/suits/${loan}/days`, loan: `/api/loans/${loan}/events` }
    const url = elsewhere[action.route as 'days'] ?? `${here}/${action.route}`
    return (await sendAction(url, action, values, files)).says
  }
  /** The last action's result. It stands at the top, because an action may remove its own row. */
  const message = ref('')
  /** A refusal that has no form to stand in. */
  const refusal = ref('')
  // A colleague may have entered something meanwhile. Open forms keep what is typed into them.
  const reloadOnFocus = () => void (timeline.isLoading.value || reload())
  addEventListener('focus', reloadOnFocus)
  onUnmounted(() => removeEventListener('focus', reloadOnFocus))
  watch(lastRefusal, async (refused) => {
    await reload()
    await nextTick()
    if (refused?.form?.isConnected === false) refusal.value = refused.says
  })
  /** The action whose form is open below the page's heading. */
  const opened = shallowRef<CaseAction>()
  /** The action whose form is open beside the decision's paper. */
  const entering = shallowRef<PageAction>()
  const send = async (sent: PageAction, values: Values, files?: FilesByField) => {
    const action = sent as CaseAction
    message.value = refusal.value = ''
    if (action.besidePaper) return void (entering.value = action.besidePaper)
    const says = await post(action, values, files)
    await reload()
    message.value = action.done ?? says ?? ''
    // The orders are the next thing to enter.
    if (action.event === 'dates' && action.key !== 'missing_day')
      entering.value ??= stages.value
        .flatMap(({ acts }) => acts)
        .find(({ besidePaper, main }) => besidePaper && main)?.besidePaper
    return ''
  }
  /** The date below a decision's paper. Other forms get no proposal. */
  const proposeDate = async (action: PageAction, files: FilesByField): Promise<Values> =>
    action.event === 'dates' ? sendAction<Values>(`${here}/judged/date`, action, {}, files) : {}
  /** Follows an action that is a link or has a place of its own. Returns whether it was one. */
  const follow = (action: CaseAction): boolean => {
    message.value = ''
    if (action.to) void router.push(action.to)
    else if (action.besidePaper) entering.value = action.besidePaper
    return !!(action.to ?? action.besidePaper)
  }
  const open = (action: CaseAction) => {
    opened.value = follow(action) ? undefined : action
  }

  return reactive({
    page: computed(() => suit.page),
    isRegistered,
    isFiled,
    timeline: timeline.data,
    days: days.data,
    motions: motions.data,
    errors: { timeline: timeline.error, days: days.error, motions: motions.error },
    stages,
    rows: computed(() => joined.value?.rows),
    beside: computed(() => joined.value?.beside ?? []),
    message,
    refusal,
    opened,
    entering,
    reload,
    reloadTimeline: timeline.reload,
    send,
    proposeDate,
    follow,
    open,
  })
}

/** What the parts of a case's page share: its data, and the way in which they send an action. */
export type Case = ReturnType<typeof createCase>
const key: InjectionKey<Case> = Symbol('case')
export const provideCase = (suit: LoadedSuit): Case => {
  const theCase = createCase(suit)
  provide(key, theCase)
  provideInputScope(`case ${suit.page.id} ${suit.page.reference}`)
  return theCase
}
export const useCase = (): Case => inject(key)!
