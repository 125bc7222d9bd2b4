import { ref, shallowRef, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'

/** The last URL of the suit list, including its filter. A suit's page links back to it. */
export const listAddress = ref('/suits')

/**
 * The filters that end with a change of tabs. `news` is an event since yesterday. `todo` is the key
 * of a row of 待办事项, and `duties` says whose items that page showed.
 */
export const WHOLE_TAB = { stage: '', batch: '', news: '', todo: '', duties: '' }
/**
 * `within` is in days, `idle` in months, and `officer` an account. `recovered` is a key of
 * RECOVERIES. `case` is a row that a link opens at the top.
 */
export const NO_FILTER = {
  ...WHOLE_TAB,
  q: '',
  branch: '',
  court: '',
  idle: 0,
  recovered: '',
  within: 0,
  officer: 0,
  case: '',
}
export type SuitListFilter = typeof NO_FILTER & { view: string; sort: string }

/** The names of tabs that only links and bookmarks still use. */
const ALIASES: Record<string, Partial<SuitListFilter>> = {
  ready: { view: 'loans', stage: 'loan_ready' },
  attention: { view: 'loans', stage: 'loan_attention' },
  stop: { view: 'loans', stage: 'loan_stop' },
}

/** The list's filter, kept in sync with the URL. */
export const useUrlSyncedFilter = () => {
  const route = useRoute()
  const router = useRouter()
  const read = (): SuitListFilter => {
    const given = Object.fromEntries(
      Object.entries({ view: 'all', sort: '', ...NO_FILTER }).map(([name, none]) => [
        name,
        (none === 0 ? Number(route.query[name]) : route.query[name]?.toString()) || none,
      ]),
    ) as SuitListFilter
    if (given.stage === 'unpaid') return { ...given, view: 'unpaid', stage: '' }
    if (given.view === 'suit') return { ...given, view: 'all', stage: given.stage || 'any' }
    return { ...given, ...ALIASES[given.view] }
  }
  const filter = shallowRef(read())
  const follow = () => {
    if (route.path !== '/suits') return
    listAddress.value = route.fullPath
    if (JSON.stringify(read()) !== JSON.stringify(filter.value)) filter.value = read()
  }
  watch(() => route.fullPath, follow, { immediate: true })
  const change = (changes: Partial<SuitListFilter>) => {
    filter.value = { ...filter.value, case: '', ...changes }
    const given = Object.entries(filter.value).filter(([, value]) => value)
    void router.replace({ query: Object.fromEntries(given) })
  }
  return { filter, change }
}
