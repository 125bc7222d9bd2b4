// The pages say lateness in the words of the program: both are held to the same vectors.
import { readFileSync } from 'node:fs'
import { expect, test, vi } from 'vitest'
import {
  timelineDateRange,
  recordingDatesFromReport,
  describeRecordingDelay,
  recordingDelayBadge,
  isRecordedLate,
} from '../../src/common/recording-time'
import { recordingDelayMsIfLate } from '../../src/open/verify/report_summary'

vi.mock('virtual:verifier-texts', () => ({
  kinds: { 'loan.notice': { lateAfter: 3600 }, 'loan.balance': { lateAfter: 86400 } },
}))

test('the words of lateness are those of tests/vectors/fixing.jsonl', () => {
  const vectors = new URL('../../../tests/vectors/fixing.jsonl', import.meta.url)
  const lines = readFileSync(vectors, 'utf8').trim().split('\n')
  expect(lines.length).toBeGreaterThanOrEqual(15)
  for (const { of, ...wanted } of lines.map((line) => JSON.parse(line))) {
    const said = { is_late: isRecordedLate(of), sentence: describeRecordingDelay(of) }
    expect({ ...recordingDelayBadge(of), ...said }).toStrictEqual(wanted)
  }
})

test('the days of a certificate are those of Beijing', () => {
  const proven_time = Date.parse('2026-03-01T16:00:00Z') / 1000
  const disclosed = { occurred_at: '2026-03-01T15:59:59Z' }
  expect(recordingDatesFromReport({ disclosed, proven_time })).toEqual({
    happened: '2026-03-01',
    fixed: '2026-03-02',
  })
  expect(recordingDatesFromReport({ disclosed: {}, proven_time })).toEqual({ fixed: '2026-03-02' })
})

test('bound scans are neither made for the suit nor timely', () => {
  const occurred_at = '2026-03-02T01:00:00Z'
  const dates = (title) =>
    recordingDatesFromReport({
      entry: { kind: 'case.exhibit' },
      disclosed: { title, occurred_at },
      proven_time: Date.parse(occurred_at) / 1000,
    })
  expect(describeRecordingDelay(dates('还款明细'))).toContain('为起诉制作')
  expect(dates('扫描件合订本')).toEqual({ fixed: '2026-03-02' })
})

test('a record with a day alone is late from the end of that day', () => {
  const recorded_at = '2026-03-02T00:30:00+08:00'
  const report = (occurred_on) => ({
    entry: { kind: 'loan.notice', recorded_at },
    times: { lag_recorded_ms: 1000, lag_occurred_ms: null },
    disclosed: { occurred_on },
    proven_time: Date.parse(recorded_at) / 1000 + 1,
  })
  expect(recordingDatesFromReport(report('2026-02-28'))).toEqual({
    happened: '2026-02-28',
    fixed: '2026-03-02',
  })
  expect(recordingDelayMsIfLate(report('2026-03-01'))).toBeUndefined()
  expect(recordingDelayMsIfLate(report('2026-02-28'))).toBe((24.5 * 3600 + 1) * 1000)
})

test('a closing balance is on time until the end of the next day', () => {
  const occurred_at = '2026-02-28T18:00:00+08:00'
  const report = (recorded_at) => ({
    entry: { kind: 'loan.balance', recorded_at },
    times: {
      lag_recorded_ms: 0,
      lag_occurred_ms: Date.parse(recorded_at) - Date.parse(occurred_at),
    },
    disclosed: { occurred_at },
    proven_time: Date.parse(recorded_at) / 1000,
  })
  const [last, late] = ['2026-03-01T23:59:00+08:00', '2026-03-02T00:01:00+08:00'].map(report)
  expect(recordingDelayMsIfLate(last)).toBeUndefined()
  expect(recordingDelayBadge(recordingDatesFromReport(last)).short).toBe('次日存证')
  expect(recordingDelayMsIfLate(late)).toBeDefined()
  expect(recordingDelayBadge(recordingDatesFromReport(late)).short).toBe('延迟 2 天存证')
})

test('the time axis spans all known days and today', () => {
  const list = [{ happened: '2025-05-01' }, undefined, { basis: { since: '2024-01-02' } }]
  expect(timelineDateRange(list, '2026-01-01')).toEqual({ from: '2024-01-02', to: '2026-01-01' })
})
