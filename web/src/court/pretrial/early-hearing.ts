import { longDate } from '../../common/format'

interface AnswerPeriod {
  answer_by?: string
  unserved?: number
}

/**
 * A defendant who can still answer cannot be judged in absentia, so such a day needs a consent.
 * Until he is served, that may be any day.
 */
export const isHearingEarly = (
  on: string | undefined,
  { answer_by = '', unserved }: AnswerPeriod,
): boolean => !!on && (!!unserved || on <= answer_by)

/** Returns '' if every defendant has answered. */
export const describeAnswerPeriod = (
  on: string | undefined,
  { answer_by, unserved }: AnswerPeriod,
): string =>
  [
    unserved && `${unserved} 名被告尚未送达，答辩期未起算，开庭时未满的不能缺席判决`,
    answer_by &&
      `${unserved ? '其他被告的' : ''}答辩期至${longDate(answer_by)}` +
        (isHearingEarly(on, { answer_by }) ? '，在所填日期开庭不能缺席判决' : ''),
  ]
    .filter(Boolean)
    .join('；')
