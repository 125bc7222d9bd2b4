// Seeded schedules of hearings, as Excel copies them, go into the table of 登记进展 in both ways of
// pasting. Every row must be sent with its own day, hour and room, or be refused.
// All people are invented.
import { expect, test, vi } from 'vitest'
import { createProgressTable } from '../../src/bank/progress/table'
import { sendAction } from '../../src/bank/ui/send-action'

vi.mock('../../src/bank/ui/send-action', () => ({ sendAction: vi.fn() }))

vi.setConfig({ testTimeout: 120_000 })

const SEEDS = 60
const TODAY = '2027-01-20'
/** No schedule has this day, hour or room, so a row that is sent with one has lost its own. */
const SHARED = { on: TODAY, until: '2027-06-30', time: '16:45', room: '调解室' }
const FIELDS = [
  { key: 'on', label: '收到日', kind: 'date' },
  { key: 'until', label: '开庭日', kind: 'date' },
  { key: 'time', label: '时间', optional: true },
  { key: 'room', label: '法庭', optional: true },
]
const NAMES = ['唐雨', '邵峰', '纪南星', '石青禾', '甘霖', '乐清和', '郑海峰', '吴桂芳']
const ODD = { until: ['待定', '2027/2/30', '2027/13/1'], time: ['9:30或10:00', '上午', '另行通知'] }

const randomOf = (seed) => {
  let state = seed * 7919
  const below = (n) => (state = (state * 48271) % 2147483647) % n
  const shuffle = (list) =>
    list
      .map((one) => [below(1e6), one])
      .sort(([a], [b]) => a - b)
      .map(([, one]) => one)
  return { below, shuffle, pick: (list) => list[below(list.length)] }
}

/** Each cell has the `text` that Excel copies, and the `value` that a reader of the sheet sees. */
const writeColumn = (random, length, write, odd) => {
  const cells = []
  const oddAt = odd && random.below(2 * length)
  for (let i = 0; i < length; i++) {
    const dice = i < 2 ? 9 : random.below(10)
    if (i === oddAt) cells.push({ kind: 'odd', text: random.pick(odd) })
    else if (dice < 1) cells.push({ kind: 'blank', text: '' })
    else if (dice < 4 && cells.at(-1).value)
      cells.push({ ...cells.at(-1), kind: 'merged', text: '' })
    else cells.push({ kind: 'plain', ...write() })
  }
  return cells
}
const writeDay = ({ below, pick }) => {
  const [m, d] = [2 + below(3), 10 + below(18)]
  const text = pick([`2027/${m}/${d}`, `2027-0${m}-${d}`, `2027年${m}月${d}日`, `${m}月${d}日`])
  return { text, value: { until: `2027-0${m}-${d}` } }
}
const writeHour = ({ pick }) => {
  const [text, time] = pick([
    ['9:00', '09:00'],
    ['10:30:00', '10:30'],
    ['14:30', '14:30'],
    ['下午3点', '15:00'],
  ])
  return { text, value: { time } }
}
const writeBoth = (random) => {
  const [day, hour] = [writeDay(random), writeHour(random)]
  return { text: `${day.text} ${hour.text}`, value: { ...day.value, ...hour.value } }
}
const writeRoom = ({ pick }) => {
  const room = pick(['第一法庭', '第3审判庭', '网上法庭'])
  return { text: room, value: { room } }
}
const writeSchedule = (random, length) => {
  const column = (write, odd) => writeColumn(random, length, () => write(random), odd)
  return random.below(2)
    ? { 开庭时间: column(writeBoth, ODD.until) }
    : {
        开庭日期: column(writeDay, ODD.until),
        开庭时间: column(writeHour, ODD.time),
        [random.pick(['法庭', '开庭地点'])]: column(writeRoom),
      }
}
const quote = (cell) => (/["\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell)
const copy = (lines) => lines.map((cells) => `${cells.map(quote).join('\t')}\r\n`).join('')

/** Returns the table, and each row with its line's cells. */
const pasteSchedule = (seed, way) => {
  const random = randomOf(seed)
  const suits = NAMES.map((name, i) => ({
    reference: `S${i}`,
    case_no: `（2027）鲁9902民初${810 + i}号`,
    defendants: [name],
    act: { key: 'hearing', with: { suit: `S${i}` }, fields: FIELDS },
  }))
  const table = createProgressTable({ event: 'hearing', route: 'days' }, suits, TODAY)
  const rows = way === 'columns' ? table.rows : random.shuffle(table.rows)
  const schedule = writeSchedule(random, rows.length)
  let columns = Object.entries(schedule).map(([head, cells]) => [
    head,
    ...cells.map(({ text }) => text),
  ])
  if (way !== 'columns')
    columns = random.shuffle([
      ...columns,
      ['案号', ...rows.map((row) => row.case_no)],
      ['被告', ...rows.map((row) => row.defendants[0])],
      ['备注', ...rows.map(() => random.pick(['', '携带"原件"', '第二次\n开庭']))],
    ])
  const lines = columns[0].map((_, i) => columns.map((cells) => cells[i]))
  const text = copy(way === 'columns' && random.below(2) ? lines.slice(1) : lines)
  if (way === 'box') table.pasted.text = text
  else expect(table.pasteAt(table.rows[0], FIELDS[1], text), text).toBe('')
  Object.assign(table.shared, SHARED)
  const cellsOf = (i) => Object.values(schedule).map((cells) => cells[i])
  return { table, text, lines: rows.map((row, i) => ({ row, cells: cellsOf(i) })) }
}

const isOnly = (cells, ...kinds) => cells.every(({ kind }) => kinds.includes(kind))
const sentFor = (row) => {
  const values = sendAction.mock.calls.find(([, act]) => act.with.suit === row.reference)?.[2]
  return values && { until: values.until, time: values.time.padStart(5, '0'), room: values.room }
}
/** Only a schedule without a column of rooms leaves them to the shared value. */
const ownValues = (cells) =>
  Object.assign({ room: SHARED.room }, ...cells.map(({ value }) => value))

test.each(['box', 'cell', 'columns'])(
  'pasted as %s, a row has its own values or none',
  async (way) => {
    const seen = new Set()
    for (let seed = 1; seed <= SEEDS; seed++) {
      sendAction.mockReset().mockResolvedValue({})
      const { table, text, lines } = pasteSchedule(seed, way)
      const where = (row) => `seed ${seed}, ${row.reference} of\n${text}`
      await table.save()
      for (const { row, cells } of lines) {
        const isWhole = isOnly(cells, 'plain')
        expect(sentFor(row), where(row)).toEqual(isWhole ? ownValues(cells) : undefined)
        expect(!!row.refusal, where(row)).toBe(!isWhole)
        for (const { kind } of cells) seen.add(kind)
      }
      // The officer sets the empty cells aside, and says that the other blanks were merged.
      for (const { row, cells } of lines)
        if (cells.some(({ kind }) => kind === 'blank')) table.tick(row, false)
      for (const field of FIELDS) table.takeOffer(field, '同上')
      await table.save()
      for (const { row, cells } of lines)
        expect(sentFor(row), where(row)).toEqual(
          isOnly(cells, 'plain', 'merged') ? ownValues(cells) : undefined,
        )
    }
    expect([...seen].sort()).toEqual(['blank', 'merged', 'odd', 'plain'])
  },
)
