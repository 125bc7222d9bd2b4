import { computed, ref, shallowRef, watch, type ComputedRef, type Ref } from 'vue'
import { getDataOrThrow } from '../../common/client'
import { longDate } from '../../common/format'
import { court } from '../client'

type StepInput = Record<string, string | number | undefined>
interface Choices {
  judges: string[]
  rest_days: string[]
}
const [OPENING_TIME, CLOSING_TIME] = ['08:00', '18:00']
const UNCHECKED = '法官名单和休息日加载失败，所填内容未经核对'

/** A court may sit on a rest day or have a judge without an account, but a slip is likelier. */
export const listStepDoubts = (code: string, input: StepInput, choices: Choices): string[] => {
  const [on, time, judge] = [input.on, input.time, input.judge].map((v) => `${v ?? ''}`.trim())
  const isHearing = code === 'hearing'
  return [
    isHearing && choices.rest_days.includes(on!) && `${longDate(on!)}是休息日`,
    isHearing &&
      time &&
      (time < OPENING_TIME || time >= CLOSING_TIME) &&
      `${time} 不在通常的开庭时间内`,
    judge &&
      !choices.judges.includes(judge) &&
      `本院没有姓名为“${judge}”的法官账号${isHearing ? '' : '，案件不会列入任何法官的在办案件'}`,
  ].filter((doubt): doubt is string => !!doubt)
}

export interface StepDoubts {
  judges: ComputedRef<string[]>
  doubts: ComputedRef<string[]>
  /** The user's consent, which ends when the doubts change. */
  isAccepted: Ref<boolean>
  isSettled: ComputedRef<boolean>
}

/** What the table for many cases and the form for one ask before an assignment or a hearing. */
export const useStepDoubts = (
  code: () => string,
  input: StepInput,
  ownDoubts: () => string[] = () => [],
): StepDoubts => {
  const isChecked = computed(() => ['assigned', 'hearing'].includes(code()))
  const choices = shallowRef<Choices>()
  const hasFailed = ref(false)
  const load = async () => {
    if (!isChecked.value || choices.value) return
    choices.value = await getDataOrThrow(court.GET('/api/pretrial/choices')).catch(() => undefined)
    hasFailed.value = !choices.value
  }
  watch(isChecked, load, { immediate: true })
  const doubts = computed(() => {
    if (!isChecked.value) return []
    if (choices.value) return [...listStepDoubts(code(), input, choices.value), ...ownDoubts()]
    return hasFailed.value ? [UNCHECKED, ...ownDoubts()] : ownDoubts()
  })
  const isAccepted = ref(false)
  watch([() => doubts.value.join(), () => input.on], () => (isAccepted.value = false))
  const isLoading = computed(() => isChecked.value && !choices.value && !hasFailed.value)
  return {
    judges: computed(() => choices.value?.judges ?? []),
    doubts,
    isAccepted,
    isSettled: computed(() => !isLoading.value && (!doubts.value.length || isAccepted.value)),
  }
}
