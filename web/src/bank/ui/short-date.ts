import { daysBetween, longDate, monthDay } from '../../common/format'
import { session } from '../../common/session'

/** Formats a date, with the year only if it is over 300 days ahead or in an earlier year. */
export const formatShortDate = (isoDate: string): string => {
  const today = session.value!.today
  const far = daysBetween(today, isoDate.slice(0, 10))
  const isOther = isoDate.slice(0, 4) !== today.slice(0, 4)
  return far > 300 || (far < 0 && isOther) ? longDate(isoDate) : monthDay(isoDate)
}
