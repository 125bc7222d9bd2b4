// The pages read a case number as the server does: both are held to the same vectors.
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import {
  caseNumberKey,
  closeUpCaseNumbers,
  readCaseNumber,
  stepAllowsNumber,
} from '../../src/common/case-number'

const STEPS = ['accepted', 'hearing', 'appeal_decided', 'enforcement_numbered']
const vectors = readFileSync(new URL('../../../tests/vectors/case-numbers.jsonl', import.meta.url))
  .toString()
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line))

test.each(vectors)('$text', ({ text, number, steps }) => {
  const read = readCaseNumber(text)
  if (!number) return expect(read).toBeUndefined()
  const { is_several: isSeveral, ...parts } = number
  expect(read).toStrictEqual({ ...parts, isSeveral })
  expect(STEPS.filter((step) => stepAllowsNumber(step, read))).toEqual(steps)
})

test('a key ignores the spelling, and nothing else', () => {
  const key = caseNumberKey('（2026）鲁9902民初810号')
  expect(caseNumberKey('2026 鲁9902 民初第0810号之一')).toBe(key)
  expect(caseNumberKey('（2026）鲁9902民初810-812号')).not.toBe(key)
})

test('only a number loses its blanks', () =>
  expect(closeUpCaseNumbers('唐雨 (2027) 鲁9902 民初 9 号 (东) 第三法庭 2 号')).toBe(
    '唐雨 (2027)鲁9902民初9号 (东) 第三法庭 2 号',
  ))
