import { onUnmounted, ref, shallowRef, watch, type Ref, type ShallowRef } from 'vue'
import { postJson } from '../../common/client'
import { IMPORTS, type Item, type RoutineRows } from './types'

const TYPING_MS = 150

/** Names the preview, and the routine rows of it that a person wants to see. */
export interface RoutineQuery {
  draft: string
  id: string
  text: string
  remark: string
  skip: string
}
export interface FoundRoutine {
  /** One page, from `skip` on. */
  items: ShallowRef<Item[]>
  total: Ref<number>
  isLoading: Ref<boolean>
  error: Ref<string>
}

/** Fetches the rows whenever the query changes. Without a query there are none. */
export const useRoutine = (query: () => RoutineQuery | undefined): FoundRoutine => {
  const items = shallowRef<Item[]>([])
  const total = ref(0)
  const isLoading = ref(false)
  const error = ref('')
  let latest = 0
  onUnmounted(() => latest++)

  const load = async () => {
    const number = ++latest
    const asked = query()
    items.value = []
    error.value = ''
    isLoading.value = !!asked
    if (!asked) {
      total.value = 0
      return
    }
    if (asked.text) await new Promise((done) => setTimeout(done, TYPING_MS))
    if (number !== latest) return
    try {
      const answer = (await postJson(IMPORTS, { act: 'routine', ...asked })) as RoutineRows
      if (number !== latest) return
      items.value = answer.rows.map(({ item }) => item)
      total.value = answer.total
    } catch (refused) {
      if (number !== latest) return
      error.value = (refused as Error).message
    }
    isLoading.value = false
  }
  watch(() => JSON.stringify(query()), load)
  return { items, total, isLoading, error }
}
