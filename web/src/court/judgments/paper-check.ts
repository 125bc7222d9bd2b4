import { ref, shallowRef, watch, type Ref } from 'vue'
import type { components } from '../../api/court'
import type { Values } from '../../bank/ui/types'

export type PaperCheck = components['schemas']['PaperCheck']
export type ComparePaper = (answers: Values) => Promise<PaperCheck>
const TYPING_PAUSE_MS = 300

/**
 * Compares a form with the sealed paper again after each change. `check` is the last result. It
 * does not describe the present answers while `isStale` is true or `failure` has a text.
 */
export const usePaperCheck = (
  props: { form: { comparison?: PaperCheck }; compare?: ComparePaper },
  answers: () => Values,
): { check: Ref<PaperCheck | undefined>; isStale: Ref<boolean>; failure: Ref<string> } => {
  const check = shallowRef(props.form.comparison)
  const isStale = ref(false)
  const failure = ref('')
  watch(
    [() => props.compare, () => props.form, () => JSON.stringify(answers())],
    ([compare], _, onCleanup) => {
      let isOvertaken = false
      isStale.value = true
      const compareNow = async () => {
        const result = await compare?.(answers()).catch((refused: Error) => refused)
        if (isOvertaken) return
        failure.value = result instanceof Error ? result.message : ''
        if (!(result instanceof Error)) check.value = result
        isStale.value = false
      }
      const timer = setTimeout(() => void compareNow(), TYPING_PAUSE_MS)
      onCleanup(() => {
        isOvertaken = true
        clearTimeout(timer)
      })
    },
  )
  return { check, isStale, failure }
}
