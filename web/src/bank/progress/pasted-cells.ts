/** Reads pasted text into cells, and a cell into the value that the server's forms take. */
import { closeUpCaseNumbers, readCaseNumber } from '../../common/case-number'
import { daysBetween } from '../../common/format'
import { describeUnreadDay, existingDay, splitDay } from '../../common/typed-day'
import type { Field, Values } from '../ui/types'

/** Excel quotes a cell that has a line break, and doubles the quotes inside it. */
const CELL = /(?:"((?:[^"]|"")*)"|([^\t\n]*))(\t|\n|$)/y
const splitAtTabs = (text: string): string[][] => {
  const lines: string[][] = [[]]
  CELL.lastIndex = 0
  while (CELL.lastIndex < text.length) {
    const [, quoted, plain, end] = CELL.exec(text)!
    lines.at(-1)!.push((quoted?.replaceAll('""', '"') ?? plain!).trim())
    if (end === '\n') lines.push([])
  }
  return lines.filter((cells) => cells.length)
}

/** Splits what Excel has copied. An empty line stays, because it keeps a column in step. */
export const splitCells = (text: string): string[][] => splitAtTabs(text.replace(/\r\n?/g, '\n'))

/** Excel ends even a single cell with a line break. */
export const hasSeveralCells = (text: string): boolean => splitCells(text).flat().length > 1

/** Also takes a list from a message or a PDF, whose cells are parted by blanks or Chinese commas. */
export const splitList = (text: string): string[][] => {
  if (text.includes('\t')) return splitCells(text)
  const compact = closeUpCaseNumbers(text)
  return splitCells(
    compact.replace(/[^\S\r\n]*，[^\S\r\n]*|[^\S\r\n]+/g, '\t').replace(/^\t/gm, ''),
  )
}

const narrow = (text: string) => text.normalize('NFKC').replace(/\s/g, '')

const twoDigits = (n: string | number) => String(n).padStart(2, '0')

/** An hour of one digit stays so, because the server knows that no court sits at 2:30 at night. */
const readOneTime = (text: string): string | undefined => {
  const [, half, hour, minutes] =
    /^(上午|下午)?(\d{1,2})(?::(?=\d\d)|[时点])(\d{1,2}|半)?(?:分|:\d\d)?整?$/.exec(narrow(text)) ??
    []
  if (!hour) return undefined
  const ofDay = half === '下午' && Number(hour) < 12 ? Number(hour) + 12 : hour
  return `${half ? twoDigits(ofDay) : hour}:${twoDigits(minutes === '半' ? 30 : (minutes ?? 0))}`
}

/** A court's list may also give a hearing's end, as in 14:30-16:00. */
export const readTime = (text: string): string | undefined => {
  const times = narrow(text)
    .split(/[-~—–至到]/)
    .map(readOneTime)
  return times.length <= 2 && times.every(Boolean) ? times[0] : undefined
}

const WEEKDAY = /^\s*\(?(?:星期|周)([日天一二三四五六])\)?\s*/
/** A weekday that is not the day's own shows that one of the two is wrong. */
const fallsOn = (day: string, weekday?: string) =>
  !weekday || '日一二三四五六'[new Date(day).getUTCDay()] === weekday.replace('天', '日')

export interface ReadDay {
  day: string
  time?: string
  isYearAssumed?: boolean
}
const HALF_YEAR_DAYS = 183
/**
 * A day without a year gets the nearest one, and 2月29日 does not move on to a leap year. Excel
 * writes 0:00 for a day without an hour.
 */
export const readDay = (text: string, today: string): ReadDay | undefined => {
  const written = splitDay(text)
  if (!written) return undefined
  const { year } = written
  const [, weekday] = WEEKDAY.exec(written.rest) ?? []
  const rest = written.rest.replace(WEEKDAY, '')
  const years = year ? [year] : [-1, 0, 1].map((by) => String(Number(today.slice(0, 4)) + by))
  const day = years
    .flatMap((one) => existingDay({ ...written, year: one }) ?? [])
    .find((one) => year || Math.abs(daysBetween(today, one)) <= HALF_YEAR_DAYS)
  const time = rest ? readTime(rest) : undefined
  if (!day || !fallsOn(day, weekday) || (rest && !time)) return undefined
  return { day, time: /^0?0:00$/.test(time ?? '') ? undefined : time, isYearAssumed: !year }
}

/** What courts write in their lists for some choices. */
const OTHER_WORDS: Record<string, RegExp> = {
  存款: /^银行(存款|账户)$|^账户$/,
  动产: /^(车辆|机动车|机器设备)$/,
  不动产或其他: /^(不动产|其他|房产|房屋|土地|土地使用权|股权)$/,
  首封: /^(首轮|首次|正式)(查封|冻结)?$/,
  轮候: /^轮候(查封|冻结)$/,
  限制消费: /^(限高|限消|限制高消费)$/,
  列入失信名单: /^(纳入|列入)?失信(名单|被执行人名单)?$/,
  拘留或罚款: /^((司法)?拘留|罚款)$/,
  执行和解: /^和解$/,
  中止执行: /^中止$/,
  普通程序: /^普通$/,
  简易程序: /^简易$/,
  小额诉讼: /^小额(程序|诉讼程序)?$/,
  一审受理费: /^(一审)?(案件)?受理费$/,
  其他费用: /^其他$/,
  没有财产而终结: /^(终本|终结本次执行(程序)?|因无财产终结)$/,
}
/** A choice matches whole, because further words may reverse it, as in 电子送达失败. */
export const readChoice = (choices: string[], text: string): string | undefined => {
  const spellings = (choice: string) => [`${choice}送达`, choice.replace(/（.*）$/, '')]
  const fitting = choices.filter(
    (choice) => spellings(choice).includes(text) || OTHER_WORDS[choice]?.test(text),
  )
  return choices.includes(text) ? text : fitting.length === 1 ? fitting[0] : undefined
}

/** A text that cannot be read stays as it is, so that its refusal can show it. */
export const readValue = (field: Field, cell: string, today: string): string => {
  const text = cell.trim()
  if (!text) return ''
  if (field.kind === 'date') return readDay(text, today)?.day ?? text
  // One name may begin another, and a cell may name two people.
  if (field.key === 'party') return text
  if (field.kind === 'choice') return readChoice(field.choices ?? [], text) ?? text
  if (field.kind === 'money') return narrow(text).replace(/^¥|元$/g, '')
  if (field.key === 'time') return readTime(text) ?? text
  return (field.key === 'case_no' && readCaseNumber(text)?.printed) || text
}

/** Says why a value cannot be sent, or returns ''. The server judges numbers, sums and people. */
export const describeUnreadValue = (field: Field, value: string, today: string): string => {
  if (!value || field.key === 'party') return ''
  if (field.kind === 'date') {
    if (readDay(value, today)) return ''
    const hasWeekday = WEEKDAY.test(splitDay(value)?.rest ?? '')
    return hasWeekday ? '无法识别，或与星期不符：请核对' : describeUnreadDay(value)
  }
  if (field.key === 'time') return readTime(value) ? '' : '请只填开始的时间，如 09:30'
  const isChoice = field.kind !== 'choice' || readChoice(field.choices ?? [], value)
  return isChoice ? '' : `没有“${value}”这一选项：请选择`
}

/** Only a hearing's form has an hour. */
const isDayWithHour = (field: Field, fields: Field[]): boolean =>
  field.key === 'until' && fields.some(({ key }) => key === 'time')

/**
 * Reads one line's cells, each under its field. The hour in a hearing's day goes to its own field.
 * If that has another hour, it shows both and is refused.
 */
export const readCells = (cells: [Field, string][], fields: Field[], today: string): Values => {
  const values = Object.fromEntries(
    cells.map(([field, cell]) => [field.key, readValue(field, cell, today)]),
  )
  const [, dayCell = ''] = cells.find(([field]) => isDayWithHour(field, fields)) ?? []
  const hour = readDay(dayCell, today)?.time
  if (hour && values.time?.padStart(5, '0') !== hour.padStart(5, '0'))
    values.time = values.time ? `${hour}、${values.time}` : hour
  return values
}
