import { formatDateWithYearIfFar } from '../../common/format'
import { session } from '../../common/session'

/** Formats a date, with the year only if it is over 300 days ahead or in an earlier year. */
export const formatShortDate = (isoDate: string): string =>
  formatDateWithYearIfFar(session.value!.today, isoDate.slice(0, 10))
