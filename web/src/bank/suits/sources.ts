import { computed, watch, watchEffect, type Ref } from 'vue'
import { getDataOrThrow } from '../../common/client'
import { sendAttemptCount } from '../../common/pending-actions'
import { useLoad, type LoadingState } from '../../common/use-load'
import { bank } from '../api-client'
import { useMenuCounts } from '../menu-counts'
import { usePolledData } from '../polling'
import { fetchSingleTodos } from '../todos/single-todos'
import { joinRows, type ListAnswers } from './rows'
import type { SuitListFilter } from './url-filter'

/**
 * The list is too long to poll, but the next steps are polled. A case whose step has changed, as by a
 * colleague's approval, allows other actions. So the list is read again once such a case is ticked.
 */
const reloadWhenChosenMove = (
  list: LoadingState<unknown>,
  steps: LoadingState<{ steps?: ListAnswers['steps'] }>,
  chosen: Ref<Set<string>>,
) => {
  let stepsOfList: ListAnswers['steps']
  watch([steps.data, chosen], ([answer, keys]) => {
    const [before, now] = [(stepsOfList ??= answer?.steps), answer?.steps]
    const hasMoved = (key: string) =>
      before?.[key]?.kind !== now?.[key]?.kind || before?.[key]?.act !== now?.[key]?.act
    if (![...keys].some(hasMoved)) return
    stepsOfList = now
    void list.reload()
  })
}

/** Loads the list of cases. The two long lists of details wait until their view is opened. */
export const useCaseSources = (
  view: Ref<string>,
  filter: Ref<SuitListFilter>,
  chosen: Ref<Set<string>>,
) => {
  const [filingOpened, enforcementOpened] = [['filing'], ['enforcement', 'enforcing']].map(
    (keys) => new Promise((opened) => watchEffect(() => keys.includes(view.value) && opened(keys))),
  )
  const list = useLoad(() => getDataOrThrow(bank.GET('/api/suits')), 300)
  const steps = usePolledData('/api/today/steps', () => bank.GET('/api/today/steps'))
  reloadWhenChosenMove(list, steps, chosen)
  const details = {
    hearing: useLoad(() => getDataOrThrow(bank.GET('/api/hearings')), 60),
    settlement: useLoad(() => getDataOrThrow(bank.GET('/api/settlements')), 300),
    enforcement: useLoad(
      () => enforcementOpened!.then(() => getDataOrThrow(bank.GET('/api/enforcement'))),
      300,
    ),
    filing: usePolledData(
      '/api/filings',
      () => filingOpened!.then(() => bank.GET('/api/filings')),
      (shown, news) => {
        if (!news.gone) return news
        const stale = new Set([...news.gone, ...news.cases.map((one) => one.reference)])
        const kept = shown.cases.filter((one) => !stale.has(one.reference))
        return { ...news, cases: [...news.cases, ...kept] }
      },
    ),
  }
  const todoRow = computed(() => `${filter.value.duties} ${filter.value.todo}`)
  const loadedTodos = useLoad(async () => {
    const { todo: key, duties } = filter.value
    const query = { order: 'kind', key, duties: duties === 'all' ? 'all' : 'mine' } as const
    return { row: todoRow.value, items: key ? await fetchSingleTodos(query) : [] }
  }, 300)
  watch(todoRow, loadedTodos.reload)
  const todos = computed(() =>
    loadedTodos.data.value?.row === todoRow.value ? loadedTodos.data.value.items : undefined,
  )
  const all = [list, steps, loadedTodos, ...Object.values(details)]
  const counts = useMenuCounts()
  const reload = () => {
    for (const one of [...all, counts]) if (one.data.value || one.error.value) void one.reload()
  }
  watch(sendAttemptCount, reload)
  const answers = computed(() => ({
    list: list.data.value,
    steps: steps.data.value?.steps,
    filing: details.filing.data.value,
    hearing: details.hearing.data.value,
    settlement: details.settlement.data.value,
    enforcement: details.enforcement.data.value,
    todos: todos.value,
  }))
  const own = computed(() =>
    view.value === 'enforcing'
      ? details.enforcement
      : (details[view.value as keyof typeof details] ?? list),
  )
  return {
    answers,
    reload,
    rows: computed(() => joinRows(answers.value)),
    error: computed(() => all.find((one) => one.error.value)?.error.value),
    // The steps give the order, so rows that were shown without them would jump.
    isLoaded: computed(
      () =>
        !!(list.data.value && own.value.data.value && todos.value) &&
        !!(steps.data.value ?? steps.error.value),
    ),
  }
}
