import { computed, type ComputedRef } from 'vue'
import { useRoute } from 'vue-router'

/** The page that has sent him here to mend something, by `?back=`; empty: none. */
export const useBack = (): ComputedRef<string> => {
  const route = useRoute()
  return computed(() => {
    const { back } = route.query
    return typeof back === 'string' && /^\/\w/.test(back) ? back : ''
  })
}
