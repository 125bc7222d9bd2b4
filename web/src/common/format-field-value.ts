import { longDate, longDateTime, formatYuan } from './format'

const FORMATTERS: Record<string, (text: string) => string> = {
  money: (text) => `${formatYuan(text)} 元`,
  rate: (text) => `${text}%`,
  date: longDate,
  time: longDateTime,
}
/** Some text fields, such as the time of a signature, hold a timestamp in Beijing time. */
const BEIJING_TIME = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?\+08:00$/

/** Formats the value of a record's field for display. */
export const formatFieldValue = (type: string, text: string): string =>
  FORMATTERS[BEIJING_TIME.test(text) ? 'time' : type]?.(text) ?? text
