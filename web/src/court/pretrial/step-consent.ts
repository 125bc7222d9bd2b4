import { computed, ref, shallowRef, watch, type ComputedRef, type Ref } from 'vue'
import { getDataOrThrow } from '../../common/client'
import { caseKeyString, pickCaseKeyFields } from '../bulk/chosen-cases'
import { court } from '../client'
import type { CaseKey } from '../defendants/defendant-actions'

type StepInput = Record<string, string | number | boolean | undefined>
interface AnswerPeriod {
  is_early: boolean
  says?: string
}
interface Answer {
  question: string
  doubts: string[]
  periods: Map<string, AnswerPeriod | undefined>
}

export interface StepConsent {
  judges: Ref<string[]>
  doubts: ComputedRef<string[]>
  /** The defendants' time to answer in a case, held against the typed day of the hearing. */
  periodOf: (courtCase: CaseKey) => AnswerPeriod | undefined
  /** The user's consent, which ends when the doubts change. */
  isAccepted: Ref<boolean>
  isSettled: ComputedRef<boolean>
}

/**
 * Asks the server what it doubts about an assignment or a hearing, while the user types it.
 * If the server cannot be asked, the step goes unconfirmed, and its refusal names the doubts.
 */
export const useStepConsent = (
  code: () => string,
  input: StepInput,
  cases: () => (CaseKey & { version?: number })[],
  ownDoubts: () => string[] = () => [],
): StepConsent => {
  const isChecked = computed(() => ['assigned', 'hearing'].includes(code()))
  const judges = ref<string[]>([])
  const loadJudges = async () => {
    if (!isChecked.value || judges.value.length) return
    const choices = await getDataOrThrow(court.GET('/api/pretrial/choices')).catch(() => undefined)
    judges.value = choices?.judges ?? []
  }
  watch(isChecked, loadJudges, { immediate: true })

  const step = computed(() => {
    const [on, time, judge] = [input.on, input.time, input.judge].map((v) => `${v ?? ''}`)
    return { code: code(), on, time, judge }
  })
  const heard = () => (code() === 'hearing' ? cases() : [])
  const question = computed(() =>
    isChecked.value ? JSON.stringify([step.value, heard().map((one) => one.version)]) : '',
  )
  const answer = shallowRef<Answer>({ question: '', doubts: [], periods: new Map() })
  let isAsking = false
  /** One request runs at a time, and the next asks about all that was typed meanwhile. */
  const ask = async () => {
    if (isAsking) return
    isAsking = true
    while (answer.value.question !== question.value) {
      const [asked, keys] = [question.value, heard().map(pickCaseKeyFields)]
      const body = { ...step.value, cases: keys }
      const said = asked
        ? await getDataOrThrow(court.POST('/api/pretrial/doubts', { body })).catch(() => undefined)
        : undefined
      const periods = new Map(keys.map((key, i) => [caseKeyString(key), said?.periods[i]]))
      answer.value = { question: asked, doubts: said?.doubts ?? [], periods }
    }
    isAsking = false
  }
  watch(question, ask, { immediate: true })

  const doubts = computed(() => (isChecked.value ? [...answer.value.doubts, ...ownDoubts()] : []))
  const isAccepted = ref(false)
  watch([() => doubts.value.join(), () => input.on], () => (isAccepted.value = false))
  const isAnswered = computed(() => !isChecked.value || answer.value.question === question.value)
  return {
    judges,
    doubts,
    periodOf: (courtCase) => answer.value.periods.get(caseKeyString(courtCase)),
    isAccepted,
    isSettled: computed(() => isAnswered.value && (!doubts.value.length || isAccepted.value)),
  }
}
