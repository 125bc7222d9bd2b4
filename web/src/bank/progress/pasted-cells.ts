/** Reads pasted text into cells, and a cell into the value that the server's forms take. */
import { closeUpCaseNumbers, readCaseNumber } from '../../common/case-number'
import { daysBetween } from '../../common/format'
import type { Field } from '../ui/types'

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
const dayOf = (year: string | number, month: string, day: string) => {
  const iso = `${year}-${twoDigits(month)}-${twoDigits(day)}`
  return new Date(`${iso}T12:00:00`).getDate() === Number(day) ? iso : undefined
}

/** An hour of one digit stays so, because the server knows that no court sits at 2:30 at night. */
export const readTime = (text: string): string | undefined => {
  const [, half, hour, minutes] =
    /^(上午|下午)?(\d{1,2})(?::(?=\d\d)|[时点])(\d{1,2}|半)?(?:分|:\d\d)?整?$/.exec(narrow(text)) ??
    []
  if (!hour) return undefined
  const ofDay = half === '下午' && Number(hour) < 12 ? Number(hour) + 12 : hour
  return `${half ? twoDigits(ofDay) : hour}:${twoDigits(minutes === '半' ? 30 : (minutes ?? 0))}`
}

export interface ReadDay {
  day: string
  time?: string
  isYearAssumed?: boolean
}
const DAY =
  /^(?:(\d{4}) ?[-/.年] ?(\d{1,2}) ?[-/.月] ?|(\d{1,2}) ?月 ?)(\d{1,2})(?: ?[日号]| |$)(.*)$/
/** Excel shows a typed 1-5 as 1月5日, and copies it so. Such a day gets the nearest year. */
export const readDay = (text: string, today: string): ReadDay | undefined => {
  const spaced = text.normalize('NFKC').trim().replace(/\s+/g, ' ')
  const [, year, month, monthAlone, dayOfMonth, rest] =
    DAY.exec(spaced.replace(/^(20\d\d)(\d\d)(\d\d)$/, '$1-$2-$3')) ?? []
  if (!dayOfMonth) return undefined
  const years = year ? [year] : [-1, 0, 1].map((by) => Number(today.slice(0, 4)) + by)
  const [day] = years
    .flatMap((one) => dayOf(one, (month ?? monthAlone)!, dayOfMonth) ?? [])
    .sort((a, b) => Math.abs(daysBetween(today, a)) - Math.abs(daysBetween(today, b)))
  const time = rest ? readTime(rest) : undefined
  if (!day || (rest && !time)) return undefined
  return { day, time: /^0?0:00$/.test(time ?? '') ? undefined : time, isYearAssumed: !year }
}

/** What courts write in their lists for some choices. */
const OTHER_WORDS: Record<string, RegExp> = {
  存款: /^银行(存款|账户)$|^账户$/,
  动产: /^(车辆|机动车|机器设备)$/,
  不动产或其他: /^(房产|房屋|土地|土地使用权|股权)$/,
  限制消费: /^(限高|限消|限制高消费)$/,
  列入失信名单: /^(纳入)?失信(名单|被执行人名单)?$/,
  没有财产而终结: /^(终本|终结本次执行(程序)?|因无财产终结)$/,
}
const readChoice = (choices: string[], text: string) => {
  const fitting = choices.filter(
    (choice) =>
      choice.startsWith(text) || text.startsWith(choice) || OTHER_WORDS[choice]?.test(text),
  )
  return fitting.length === 1 ? fitting[0] : undefined
}

/** A text that cannot be read stays as it is, so that the server's refusal can name it. */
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
