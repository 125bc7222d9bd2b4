import { shallowRef, watch, type Ref } from 'vue'
import type { components } from '../../api/court'

type Question = components['schemas']['DeductionQuestion']
interface Asking {
  deduction?: Question
}

/**
 * The question which repayments a judgment has deducted. It comes with the form, and changes with
 * the typed sums, so each comparison passes through `follow`.
 */
export const useDeductionQuestion = (
  form: Ref<Asking | undefined>,
): {
  question: Ref<Question | undefined>
  follow: <T extends Asking>(comparison: Promise<T>) => Promise<T>
} => {
  const question = shallowRef<Question>()
  let newest = 0
  watch(form, (opened) => {
    newest++
    question.value = opened?.deduction
  })
  const follow = async <T extends Asking>(comparison: Promise<T>) => {
    const own = ++newest
    const answer = await comparison
    if (own === newest) question.value = answer.deduction
    return answer
  }
  return { question, follow }
}
