import { longDate } from '../../common/format'

interface AnswerPeriod {
  answer_by?: string
}

/** A defendant who can still answer cannot be judged in absentia, so such a day needs a consent. */
export const isHearingEarly = (on: string | undefined, { answer_by = '' }: AnswerPeriod): boolean =>
  !!on && on <= answer_by

export const describeAnswerPeriod = (on: string | undefined, courtCase: AnswerPeriod): string =>
  `答辩期至${longDate(courtCase.answer_by ?? '')}` +
  (isHearingEarly(on, courtCase) ? '，在所填日期开庭不能缺席判决' : '')
