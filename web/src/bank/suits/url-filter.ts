import { ref, watch, type Ref } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { ANY_STAGE, VIEWS, type SuitListFilter } from './rows'

/** The last URL of the suit list, including its filter. A suit's page links back to it. */
export const listAddress = ref('/suits')

/**
 * Parses the tab and stage parameters of the URL. It also accepts `view=suit` (all suits) and
 * `stage=unpaid` (the tab of unpaid judgments), which links and bookmarks may use.
 */
const parseTabAndStage = (tab: string, stage: string): Pick<SuitListFilter, 'view' | 'stage'> => {
  if (stage === 'unpaid') return { view: stage, stage: '' }
  if (tab === 'suit') return { view: 'all', stage: stage || ANY_STAGE }
  return { view: VIEWS.find(({ key }) => key === tab)?.key ?? 'all', stage }
}

/** The list's filter, kept in sync with the URL. */
export const useUrlSyncedFilter = (): Ref<SuitListFilter> => {
  const route = useRoute()
  const router = useRouter()
  const getQueryParam = (name: string) => String(route.query[name] ?? '')
  const read = (): SuitListFilter => ({
    ...parseTabAndStage(getQueryParam('view'), getQueryParam('stage')),
    text: getQueryParam('q'),
    branch: getQueryParam('branch'),
    within: Number(getQueryParam('within')) || 0,
    officer: Number(getQueryParam('officer')) || 0,
  })
  const filter = ref(read())
  const differs = () => JSON.stringify(read()) !== JSON.stringify(filter.value)
  const follow = () => {
    if (route.path !== '/suits') return
    listAddress.value = route.fullPath
    if (differs()) filter.value = read()
  }
  watch(() => route.fullPath, follow, { immediate: true })
  watch(filter, ({ view, stage, text, ...rest }) => {
    const all = Object.entries({ view: view === 'all' ? '' : view, stage, q: text, ...rest })
    const query = Object.fromEntries(all.filter(([, value]) => value))
    if (differs()) void router.replace({ query })
  })
  return filter
}
