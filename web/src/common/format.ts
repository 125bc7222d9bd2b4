/**
 * Formats an amount. Amounts are decimal strings and are never converted to numbers for display.
 */
export const formatYuan = (amount: string): string => {
  const [whole = '0', cents = '00'] = amount.replace('-', '−').split('.')
  return whole.replace(/\B(?=(\d{3})+(?!\d))/g, ',') + '.' + cents
}
/** Formats an amount with its unit. An unknown amount is never shown as 0.00. */
export const formatYuanOrUnknown = (amount?: string | null): string =>
  amount ? `${formatYuan(amount)} 元` : '金额不明'
/** Formats an ISO date as month and day: 2026-12-23 becomes 12月23日. */
export const monthDay = (iso: string): string => `${+iso.slice(5, 7)}月${+iso.slice(8, 10)}日`
/** Formats a date, with the year only if it is over 300 days ahead or in an earlier year. */
export const formatDateWithYearIfFar = (today: string, iso: string): string =>
  daysBetween(today, iso) > 300 || iso.slice(0, 4) < today.slice(0, 4)
    ? longDate(iso)
    : monthDay(iso)
/** Formats an ISO date with its year: 2026-12-23 becomes 2026年12月23日. */
export const longDate = (iso: string): string => `${iso.slice(0, 4)}年${monthDay(iso)}`
export const longDateTime = (iso: string): string => `${longDate(iso)} ${iso.slice(11, 16)}`
export const chineseWeekday = (iso: string): string =>
  '日一二三四五六'[new Date(iso + 'T00:00:00Z').getUTCDay()]!
export const daysBetween = (from: string, to: string): number =>
  Math.round((Date.parse(to) - Date.parse(from)) / 86400000)
/** Describes how many days remain until `due`, or how many have passed. */
export const daysLeftText = (today: string, due: string): string => {
  const n = daysBetween(today, due)
  return n < 0 ? `已过 ${-n} 天` : n === 0 ? '今天' : n === 1 ? '明天' : `还有 ${n} 天`
}

/**
 * Removes the machine-readable error code in parentheses, such as " (a_b)", that some of the
 * server's messages contain.
 */
export const stripErrorCode = (message: string): string =>
  message.replace(/ \([a-z]+(_[a-z]+)+\)/g, '')
