/** The one rule for a day that is typed or pasted. A day is read as written, or it is refused. */
import { computed, ref, watch, watchPostEffect, type Ref } from 'vue'
import { daysBetween, longDate } from './format'

export interface DayLimits {
  earliest?: string
  latest?: string
}
interface WrittenDay {
  /** Excel shows a typed 1-5 as 1月5日, and copies it so. */
  year?: string
  month: string
  day: string
  /** What follows the day, such as an hour. */
  rest: string
}
const DAY =
  /^(?:(\d{4}) ?[-/.。年] ?(\d{1,2}) ?[-/.。月] ?|(\d{1,2}) ?月 ?)(\d{1,2})(?: ?[日号]| |$)(.*)$/

/** Returns the parts of a text that begins like a day, whether or not that day exists. */
export const splitDay = (text: string): WrittenDay | undefined => {
  const spaced = text.normalize('NFKC').trim().replace(/\s+/g, ' ')
  const [, year, month, monthAlone, day, rest] =
    DAY.exec(spaced.replace(/^(\d{4})(\d\d)(\d\d)$/, '$1-$2-$3')) ?? []
  return day ? { year, month: (month ?? monthAlone)!, day, rest: rest! } : undefined
}

/** Another century is a slip of the finger. */
const YEAR = /^(19|20)\d\d$/
/** Returns the day in its ISO form, or undefined if the calendar lacks it. */
export const existingDay = ({ year = '', month, day }: WrittenDay): string | undefined => {
  const iso = `${year}-${month.padStart(2, '0')}-${day.padStart(2, '0')}`
  return YEAR.test(year) && new Date(`${iso}T12:00:00`).getDate() === Number(day) ? iso : undefined
}

export const describeUnreadDay = (text: string): string => {
  const written = splitDay(text)
  return written?.year && !existingDay(written)
    ? '没有这一天：请核对年、月、日'
    : '请按“年-月-日”填写，如 2026-01-05 或 20260105'
}

export const describeForbiddenDay = (day: string, { earliest, latest }: DayLimits): string => {
  if (latest && daysBetween(latest, day) > 0) return `不能晚于${longDate(latest)}`
  return earliest && daysBetween(earliest, day) < 0 ? `不能早于${longDate(earliest)}` : ''
}

/** Both results are empty for an empty text, and otherwise one of them is. */
export const judgeDay = (text: string, limits: DayLimits): { day: string; refusal: string } => {
  if (!text.trim()) return { day: '', refusal: '' }
  const written = splitDay(text)
  const day = written && !written.rest && existingDay(written)
  if (!day) return { day: '', refusal: describeUnreadDay(text) }
  const refusal = describeForbiddenDay(day, limits)
  return { day: refusal ? '' : day, refusal }
}

const WHOLE_LENGTH = '2026-01-05'.length
/**
 * The state of a date field. A refused text stays in the field, the model is empty meanwhile, and
 * the browser does not submit the field's form.
 */
export const useTypedDay = (
  model: Ref<string | number | undefined>,
  limits: DayLimits,
  input: () => HTMLInputElement | undefined,
) => {
  const modelText = () => String(model.value ?? '')
  const text = ref(modelText())
  const isTyping = ref(false)
  const judged = computed(() => judgeDay(text.value, limits))
  watch(modelText, (now) => now !== judged.value.day && (text.value = now))
  watch(judged, ({ day }) => day !== modelText() && (model.value = day))
  watchPostEffect(() => {
    const { refusal } = judged.value
    input()?.setCustomValidity(refusal)
  })
  return {
    text,
    day: computed(() => judged.value.day),
    /** A day that is still being typed is not scolded. */
    refusal: computed(() =>
      isTyping.value && text.value.length < WHOLE_LENGTH ? '' : judged.value.refusal,
    ),
    type: (typed: string) => {
      isTyping.value = true
      text.value = typed
    },
    /** Shows how the text was understood. */
    finish: () => {
      isTyping.value = false
      text.value = judged.value.day || text.value
    },
  }
}

/** Points at the first refused day. A page that sends days without a `form` must ask this first. */
export const areDaysAccepted = (): boolean =>
  [...document.querySelectorAll<HTMLInputElement>('.day-field input')].every((input) =>
    input.reportValidity(),
  )
