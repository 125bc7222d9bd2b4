import { onUnmounted, ref, shallowRef, type Ref, type ShallowRef } from 'vue'

export interface Loaded<T> {
  data: ShallowRef<T | undefined>
  /** In words for people; what was shown before stays. */
  error: Ref<string>
  isLoading: Ref<boolean>
  reload: () => Promise<void>
  /** Asks again every so many seconds as long as `moves` says so; never while nobody looks, or while
   * an answer is on its way, as behind the sign-in. `again`: in place of `reload`. */
  follow: (everySeconds: number, moves?: () => boolean, again?: () => Promise<void>) => void
}

/** What a page shows: asked at once, and again on `reload` or every so many seconds. */
export const useLoad = <T>(ask: () => Promise<T>, everySeconds = 0): Loaded<T> => {
  const data = shallowRef<T>()
  const error = ref('')
  const isLoading = ref(false)
  let latest = 0
  const reload = async () => {
    const own = ++latest
    isLoading.value = true
    try {
      const answer = await ask()
      if (own !== latest) return // a later question was asked meanwhile
      data.value = answer
      error.value = ''
    } catch (refused) {
      if (own === latest) error.value = (refused as Error).message
    } finally {
      if (own === latest) isLoading.value = false
    }
  }
  void reload()
  const follow = (seconds: number, moves = () => true, again = reload) => {
    let isAsking = false
    const askIfDue = async () => {
      if (document.hidden || isLoading.value || isAsking || !moves()) return
      isAsking = true
      await again().finally(() => (isAsking = false))
    }
    const timer = setInterval(() => void askIfDue(), seconds * 1000)
    onUnmounted(() => clearInterval(timer))
  }
  if (everySeconds > 0) follow(everySeconds)
  return { data, error, isLoading, reload, follow }
}
