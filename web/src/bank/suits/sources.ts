import { computed, watch, watchEffect, type Ref } from 'vue'
import { getDataOrThrow } from '../../common/client'
import { sendAttemptCount } from '../../common/pending-actions'
import { useLoad } from '../../common/use-load'
import { bank } from '../api-client'
import { useMenuCounts } from '../menu-counts'
import { usePolledData } from '../polling'
import { fetchSingleTodos } from '../todos/single-todos'
import { joinRows } from './rows'
import type { SuitListFilter } from './url-filter'

/** Loads the list of cases. The two long lists of details wait until their view is opened. */
export const useCaseSources = (view: Ref<string>, filter: Ref<SuitListFilter>) => {
  const [filingOpened, enforcementOpened] = [['filing'], ['enforcement', 'enforcing']].map(
    (keys) => new Promise((opened) => watchEffect(() => keys.includes(view.value) && opened(keys))),
  )
  const list = useLoad(() => getDataOrThrow(bank.GET('/api/suits')), 300)
  const steps = usePolledData('/api/today/steps', () => bank.GET('/api/today/steps'))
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
