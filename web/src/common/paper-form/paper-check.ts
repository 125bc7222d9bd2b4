import { ref, shallowRef, watch, type InjectionKey, type Ref } from 'vue'
import type { components } from '../../api/court'
import type { Values } from '../../bank/ui/types'

export type PaperForm = components['schemas']['PaperForm']
/** Holds the form's values against the paper, and stores nothing. */
export type CheckValues = (answers: Values) => Promise<{ paper_form?: PaperForm }>
/** A question at the form's end tells the form here which of its fields are still blank. */
export const BLANKS_AT_END: InjectionKey<Ref<{ key: string }[]>> = Symbol()
const TYPING_PAUSE_MS = 300

interface PaperCheck {
  /** The last result. It describes other values while `isStale` is true or `failure` has a text. */
  result: Ref<PaperForm | undefined>
  /** The values of that result, unless it is the one with which the form was opened. */
  checked: Ref<Values | undefined>
  isStale: Ref<boolean>
  failure: Ref<string>
  checkNow: () => Promise<void>
}

/** Checks a form against its paper again after each change of the values or of the paper. */
export const usePaperCheck = (
  props: { form: { paper_form?: PaperForm }; check?: CheckValues },
  answers: () => Values,
): PaperCheck => {
  const result = shallowRef(props.form.paper_form)
  const checked = shallowRef<Values>()
  const isStale = ref(false)
  const failure = ref('')
  let newest = 0
  let timer: ReturnType<typeof setTimeout> | undefined
  const checkNow = async () => {
    clearTimeout(timer)
    const own = ++newest
    const sent = answers()
    const answer = await props.check?.(sent).catch((refused: Error) => refused)
    if (own !== newest) return
    failure.value = answer instanceof Error ? answer.message : ''
    if (!(answer instanceof Error)) {
      result.value = answer?.paper_form ?? props.form.paper_form
      checked.value = answer?.paper_form && sent
    }
    isStale.value = false
  }
  watch(
    [() => props.check, () => JSON.stringify(answers())],
    (_now, _before, onCleanup) => {
      newest++
      isStale.value = !!props.check
      timer = setTimeout(() => void checkNow(), TYPING_PAUSE_MS)
      onCleanup(() => clearTimeout(timer))
    },
    // The paper may already contradict the values of an earlier entry.
    { immediate: result.value?.state === 'read' },
  )
  return { result, checked, isStale, failure, checkNow }
}
