// The rule for a typed day, and that no page has a date field without it.
import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { judgeDay } from '../../src/common/typed-day'

const LIMITS = { earliest: '2024-01-01', latest: '2027-01-05' }

test.each([
  ['2027-01-05', '2027-01-05'],
  ['2024/1/1', '2024-01-01'],
  ['20240229', '2024-02-29'],
  ['２０２６年9月30日', '2026-09-30'],
  [' ', ''],
])('%s is read as %s', (text, day) => expect(judgeDay(text, LIMITS)).toEqual({ day, refusal: '' }))

test.each([
  ['2026-09-31', '没有这一天'],
  ['2026-02-29', '没有这一天'],
  ['2026-13-01', '没有这一天'],
  ['2026-01-00', '没有这一天'],
  ['0226-01-05', '没有这一天'],
  ['2026-11', '年-月-日'],
  ['1月5日', '年-月-日'],
  ['1/5/26', '年-月-日'],
  ['2026-01-05 14:30', '年-月-日'],
  ['2027-01-06', '不能晚于2027年1月5日'],
  ['2023-12-31', '不能早于2024年1月1日'],
])('%s is refused with %s', (text, words) =>
  expect(judgeDay(text, LIMITS)).toEqual({ day: '', refusal: expect.stringContaining(words) }),
)

const BYPASSES = {
  "the browser's own date field": /\btype(=|: )["'](date|datetime-local|month|week)["']/,
  "a library's date field": /<el-(date-picker|calendar)|ElDatePicker/,
  'a text field with the label of a day':
    /(日|日期|哪天|哪一天)(（[^）]*）)?(<\/span\s*>)?\s*<(el-)?input|<(el-)?input[^>]*(label|placeholder)="[^"]*(日|日期)"/,
}
/** A field that a form describes may be a day, so its page needs a branch for that kind. */
const passesDescribedDayOn = (source) =>
  /:type="[^"]*\.kind\b/.test(source) &&
  !/<DayField\s+v-(else-)?if="\w+\.kind === 'date'"/.test(source)
const bypassesIn = (source) => [
  ...Object.keys(BYPASSES).filter((name) => BYPASSES[name].test(source)),
  ...(passesDescribedDayOn(source) ? ['a described field without a branch for days'] : []),
]

test.each([
  '<input v-model="on" type="date" />',
  '<el-date-picker v-model="on" />',
  '<label>还款日期<input v-model="on" /></label>',
  '<el-input v-model="on" aria-label="提醒日" />',
  '<input v-model="values[f.key]" :type="f.kind" />',
])('%s is found as a bypass', (source) => expect(bypassesIn(source)).toHaveLength(1))

const root = new URL('../../src/', import.meta.url)
const read = (path) => readFileSync(new URL(path, root), 'utf8')
const pages = readdirSync(root, { recursive: true }).filter((path) => path.endsWith('.vue'))
const found = pages.flatMap((path) => bypassesIn(read(path)).map((how) => `${path}: ${how}`))

test('only the two shared components make a date field', () => {
  expect(found.sort()).toEqual([
    "common/DayField.vue: a library's date field",
    "phone/PhoneDayField.vue: the browser's own date field",
  ])
})
