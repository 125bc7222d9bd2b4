// The table of 登记进展, and what is pasted into it. All people are invented.
import { beforeEach, describe, expect, test, vi } from 'vitest'
import {
  hasSeveralCells,
  readDay,
  readValue,
  splitCells,
} from '../../src/bank/progress/pasted-cells'
import { createProgressTable } from '../../src/bank/progress/table'
import { sendAction } from '../../src/bank/ui/send-action'

vi.mock('../../src/bank/ui/send-action', () => ({ sendAction: vi.fn() }))
beforeEach(() => void sendAction.mockReset().mockResolvedValue({}))

const TODAY = '2027-01-20'
const day = (key, label) => ({ key, label, kind: 'date' })
const SOURCE = [
  { key: 'proof', label: '证明材料', kind: 'file', optional: true },
  { key: 'reason', label: '说明', optional: true, needed_without: 'proof' },
  { key: 'paper_reason', label: '采用该文书的理由', optional: true },
]
const WAYS = ['直接', '邮寄', '电子', '公告']
const FEES = ['一审受理费', '上诉费', '保全费', '公告费', '其他费用']
const PROCEDURES = ['普通程序', '简易程序', '小额诉讼']
const FIELDS = {
  accepted: [day('on', '立案日'), { key: 'case_no', label: '案号', optional: true }],
  fee_due: [
    day('on', '收到日'),
    {
      key: 'fee_kind',
      label: '费用种类',
      kind: 'choice',
      choices: FEES,
      optional: true,
      needed_when: { key: 'sum', is: [] },
    },
    { key: 'sum', label: '金额（元）', kind: 'money', optional: true },
  ],
  served: [
    day('on', '送达日'),
    { key: 'served_by', label: '送达方式（公告的）', kind: 'choice', choices: WAYS },
  ],
  hearing: [
    day('on', '收到日'),
    day('until', '开庭日'),
    { key: 'time', label: '时间', optional: true },
  ],
  enforcement_numbered: [day('on', '立案日'), { key: 'case_no', label: '执行案号' }],
}
const DEFENDANTS = [['唐雨'], ['唐雨晴', '邵峰'], ['王伟'], ['王伟', '邵峰'], ['纪南星', '纪南星']]
const number = (n, kind = '民初') => `（2027）鲁9902${kind}${n}号`

const open = (event, { otherNames, remarks = [] } = {}) => {
  const rows = DEFENDANTS.flatMap((defendants, i) => {
    const row = {
      reference: `S${i}`,
      borrower: defendants[0],
      contract_no: `XD-10${i}`,
      case_no: event === 'accepted' ? undefined : number(i),
      defendants,
      remark: remarks[i],
      act: { key: event, with: { suit: `S${i}` }, fields: [...FIELDS[event], ...SOURCE] },
    }
    if (event !== 'served') return row
    return defendants.map((name, k) => ({ ...row, party: `${name}${k}`, party_name: name }))
  })
  return createProgressTable({ key: event, event, route: 'days' }, rows, TODAY, otherNames)
}
const paste = (event, lines, options) => {
  const table = open(event, options)
  table.pasted.text = lines.map((line) => [line].flat().join('\t')).join('\r\n') + '\r\n'
  return table
}
const field = (table, key) => table.columns.find((one) => one.key === key)
/** The ticked rows, each with these values. */
const shown = (table, ...keys) =>
  table.ticked.value.map((row) =>
    [row.party ?? row.reference, ...keys.map((key) => table.valueOf(row, field(table, key)))].join(
      ' ',
    ),
  )
const doubts = (table) => table.list.value.lines.flatMap((line) => line.why ?? [])

describe('cells', () => {
  test("Excel's quoting is undone, and a stray quote is text", () => {
    expect(splitCells('"唐雨\r\n邵峰"\t"甲""乙"""\t\r\n\r\n"丙\t丁"戊\r\n')).toEqual([
      ['唐雨\n邵峰', '甲"乙"', ''],
      [''],
      ['"丙', '丁"戊'],
    ])
  })
  test.each([
    '2027-1-5',
    '2027/01/05',
    '2027.1.5',
    '2027年1月5日',
    '２０２７年 1 月 5 号',
    '20270105',
    '2027/1/5 0:00',
    '1月5日',
  ])('%s is a day', (text) =>
    expect(readDay(text, TODAY)).toMatchObject({ day: '2027-01-05', time: undefined }),
  )
  test.each(['2027-2-30', '2027-13-1', '1/5/27', '2027.1', '2027-1-512', '2027-1-5左右', '46392'])(
    '%s is none',
    (text) => expect(readDay(text, TODAY)).toBeUndefined(),
  )
  test.each([
    ['2027年2月24日（星期三）9时30分', '9:30'],
    ['2027年2月24日 周三 下午2:30至4:00', '14:30'],
    ['2027-02-24 14:30-16:00', '14:30'],
    ['2027年2月24日（星期三）', undefined],
  ])('%s begins at %s', (text, time) =>
    expect(readDay(text, TODAY)).toMatchObject({ day: '2027-02-24', time }),
  )
  test('a weekday that contradicts the day is refused', () =>
    expect(readDay('2027年2月24日（星期四）9时30分', TODAY)).toBeUndefined())
  test('a day without a year gets the nearest one, and says so', () =>
    expect(readDay('12月28日', TODAY)).toMatchObject({ day: '2026-12-28', isYearAssumed: true }))
  test.each([
    [{ key: 'case_no' }, '(2027) 鲁 9902 民初 ７ 号', number(7)],
    [{ key: 'case_no' }, '〔2027〕鲁9902民初7号', number(7)],
    [{ key: 'time' }, '下午2点半', '14:30'],
    [{ key: 'time' }, '9：00', '9:00'],
    [{ kind: 'date' }, '2月29日', '2月29日'],
    [{ kind: 'money' }, '￥2,138.00元', '2,138.00'],
    [{ kind: 'choice', choices: WAYS }, '邮寄送达', '邮寄'],
    [{ kind: 'choice', choices: WAYS }, '留置', '留置'],
    [{ kind: 'choice', choices: WAYS }, '邮寄退回，转公告', '邮寄退回，转公告'],
    [{ kind: 'choice', choices: WAYS }, '电子送达失败', '电子送达失败'],
    [{ kind: 'choice', choices: PROCEDURES }, '简易', '简易程序'],
    [{ kind: 'choice', choices: PROCEDURES }, '简易程序转普通程序', '简易程序转普通程序'],
    [{ kind: 'choice', choices: ['执行完毕', '撤回申请'] }, '执行', '执行'],
  ])('%o reads %s', (one, text, value) => expect(readValue(one, text, TODAY)).toBe(value))
})

describe('a pasted list', () => {
  test('a number of another type, or a range, fills no row', () => {
    const table = paste('enforcement_numbered', [
      ['执行案号', '被执行人'],
      [number(12, '执保'), '唐雨'],
      [number('13-15', '执'), '纪南星'],
      ['2027鲁9902执恢7号', '唐雨晴'],
    ])
    expect(shown(table, 'case_no')).toEqual([`S1 ${number(7, '执恢')}`])
    expect(doubts(table)).toEqual(['“执保”案号不适用于该事项', '含多个案号'])
  })
  test("the court's list finds its rows in any order, and is its own source", () => {
    const table = paste('accepted', [
      '立案清单',
      ['序号', '案号', '被告', '标的额', '起诉日期', '立案日期'],
      [1, '(2027)鲁9902民初9号', '"唐雨晴\n邵峰"', '20,000', '2027/1/2', '2027.1.6'],
      [2, number(8), '唐 雨', '10,000', '2027/1/2', '2027年1月5日'],
      [3, number(7), '石青禾', '10,000', '2027/1/2', '2027/1/5'],
    ])
    expect(shown(table, 'on', 'case_no', 'reason')).toEqual([
      `S0 2027-01-05 ${number(8)} 粘贴的清单第 4 行`,
      `S1 2027-01-06 ${number(9)} 粘贴的清单第 3 行`,
    ])
    expect(doubts(table)).toEqual(['所选案件中没有该案'])
    expect(table.sharedFields.value.find(({ key }) => key === 'reason').optional).toBe(true)
  })
  test('a list needs no heading, and no tabs', () => {
    const table = paste('accepted', [`xd-103 (2027) 鲁9902 民初 9 号，2027-1-6`])
    expect(shown(table, 'on', 'case_no')).toEqual([`S3 2027-01-06 ${number(9)}`])
  })
  test('two defendants of one name are never guessed, and the officer chooses', () => {
    const table = paste('accepted', [
      ['王伟', number(1)],
      ['邵峰', number(2)],
    ])
    expect([shown(table), doubts(table)]).toEqual([[], ['有同名被告', '有同名被告']])
    table.pasted.chosenRows[1] = table.list.value.lines[0].candidates[1].key
    expect(shown(table, 'case_no')).toEqual([`S3 ${number(1)}`])
  })
  test('a second defendant tells namesakes apart, unless he is a stranger', () => {
    const table = paste('accepted', [
      ['被告：王伟、邵峰', number(1)],
      ['唐雨，石青禾', number(2)],
    ])
    expect([shown(table), doubts(table)]).toEqual([['S3'], ['被告与该案不完全相符']])
  })
  test('a namesake may also be in a suit that is not ticked', () => {
    for (const names of ['唐雨', '唐雨晴、邵峰']) {
      const table = paste('accepted', [[names, number(1)]], { otherNames: ['唐雨', '唐雨晴'] })
      expect([shown(table), doubts(table)]).toEqual([[], ['未勾选的案件中有同名被告']])
    }
  })
  test('two lines for one row cancel each other', () => {
    const table = paste('accepted', [
      ['唐雨', number(1)],
      ['唐雨', number(2)],
    ])
    expect([shown(table), doubts(table).length]).toEqual([[], 2])
    table.pasted.chosenRows[2] = table.rows[0].key
    expect(shown(table, 'case_no')).toEqual([`S0 ${number(2)}`])
  })
  test("a name never outweighs another loan's contract or another case's number", () => {
    const lines = [
      ['XD-999', '唐雨', number(1)],
      ['XD-102', '唐雨晴', number(2)],
    ]
    expect(doubts(paste('accepted', lines))).toEqual(['所选案件中没有该案', '被告与该案不符'])
    expect(shown(paste('hearing', [[number(99), '唐雨', '2027-2-3 9:00']]))).toEqual([])
  })
  test('a case that the court has not registered yet gets no shared day', () => {
    const table = paste('accepted', [
      ['被告', '案号'],
      ['唐雨', '待分配'],
    ])
    table.shared.on = '2027-01-05'
    expect([shown(table), doubts(table)]).toEqual([[], ['没有可识别的案号']])
  })
  test('a day with an hour is the hearing, and a bare day is asked about', () => {
    const timed = paste('hearing', [[number(2), '2027年2月3日 上午9:30']])
    expect(shown(timed, 'on', 'until', 'time')).toEqual(['S2  2027-02-03 09:30'])
    const bare = paste('hearing', [[number(2), '2027-2-3']])
    expect(shown(bare, 'on', 'until')).toEqual(['S2  '])
    bare.pasted.chosenFields[1] = 'until'
    expect(shown(bare, 'until')).toEqual(['S2 2027-02-03'])
  })
  test('only a heading makes a sum the fee', () => {
    const line = [number(0), '200000', '2138']
    expect(shown(paste('fee_due', [line]), 'sum')).toEqual(['S0 '])
    expect(shown(paste('fee_due', [['案号', '标的额', '受理费（元）'], line]), 'sum')).toEqual([
      'S0 2138',
    ])
  })
  test('of two kinds of fee, neither is taken for the sum', () => {
    const lines = [
      ['案号', '受理费', '保全费'],
      [number(0), '2138', '520'],
    ]
    expect(shown(paste('fee_due', lines), 'sum')).toEqual(['S0 '])
  })
  test.each([
    ['案件受理费', '一审受理费'],
    ['保全费（元）', '保全费'],
  ])("the heading %s gives the fee's kind, and 通知日期 the day", (heading, kind) => {
    const table = paste('fee_due', [
      ['案号', heading, '通知日期'],
      [number(0), '520', '2027/1/5'],
    ])
    expect(shown(table, 'on', 'fee_kind', 'sum')).toEqual([`S0 2027-01-05 ${kind} 520`])
  })
  test("a fee's kind is not marked as optional once a sum needs it", () => {
    const table = open('fee_due')
    const isOptional = () => table.sharedFields.value.find(({ key }) => key === 'fee_kind').optional
    expect(isOptional()).toBe(true)
    table.type(table.rows[1], 'sum', '520')
    expect(isOptional()).toBe(false)
  })
  test('a line is no heading just because it has the word 保全费', () => {
    const table = paste(
      'fee_due',
      [0, 1].map((i) => [number(i), '保全费']),
    )
    expect(shown(table)).toEqual(['S0', 'S1'])
  })
  test("nor beside a defendant's name", () =>
    expect(shown(paste('fee_due', [[DEFENDANTS[0][0], '保全费']]))).toEqual(['S0']))
  test('a way that is no choice refuses its row alone', async () => {
    const table = paste('served', [
      ['案号', '送达日期', '送达方式'],
      [number(0), '2027-1-8', '电子送达失败'],
      [number(2), '2027-1-8', '电子送达'],
    ])
    await table.save()
    expect(sendAction.mock.calls.map(([, act]) => act.with.suit)).toEqual(['S2'])
    expect(table.rows[0].refusal).toBe('“送达方式”没有“电子送达失败”这一选项：请选择')
  })
  test('without headings too, one odd hour leaves the other cells their meaning', () => {
    const hours = ['9:00', '另行通知', '14:30']
    const table = paste(
      'hearing',
      hours.map((hour, i) => [number(i), hour]),
    )
    expect(shown(table, 'time')).toEqual(hours.map((hour, i) => `S${i} ${hour}`))
  })
  test('a row whose unused cell says no is left out, until the officer ticks it', () => {
    const table = paste('served', [
      ['案号', '受送达人', '送达方式', '送达日期', '送达结果', '是否签收', '是否公告'],
      [number(0), '唐雨', '电子送达', '2027-1-8', '失败', '', '否'],
      [number(1), '唐雨晴', '邮寄', '2027-1-8', '邮件被退回', '', '否'],
      [number(1), '邵峰', '邮寄', '2027-1-8', '', '否', '否'],
      [number(2), '王伟', '邮寄', '2027-1-8', '成功', '是', '否'],
      [number(3), '邵峰', '邮寄', '2027-1-8', '未送达', '', '否'],
    ])
    const [first] = table.rows
    expect(shown(table)).toEqual(['王伟0'])
    expect(table.denialOf(first)).toBe('“送达结果”为“失败”')
    table.toggleAll()
    table.toggleAll()
    expect(shown(table)).toEqual(['王伟0'])
    table.tick(first, true)
    expect(shown(table, 'on')).toEqual(['唐雨0 2027-01-08', '王伟0 2027-01-08'])
  })
  test.each([
    ['是否退回', '是', false],
    ['退回原因', '地址不详', false],
    ['未送达原因', '迁移新址', false],
    ['退回/拒收日期', '2027-1-9', false],
    ['是否退回', '否', true],
    ['是否退回', '未退回', true],
    ['退回原因', '', true],
    ['退回原因', '—', true],
    ['退回次数', '0', true],
    ['结果（签收/退回）', '本人签收', true],
  ])('under the heading %s, with "%s" the row is ticked: %s', (heading, cell, isTicked) => {
    const table = paste('served', [
      ['案号', '受送达人', '送达方式', '送达日期', heading],
      [number(2), '王伟', '邮寄', '2027-1-8', cell],
    ])
    expect(shown(table)).toEqual(isTicked ? ['王伟0'] : [])
  })
  test('a later step that has not happened denies nothing', () => {
    const table = paste('fee_due', [
      ['案号', '受理费', '状态'],
      [number(0), '2300', '未缴费'],
      [number(1), '2300', '未送达被告'],
    ])
    expect(shown(table)).toEqual(['S0', 'S1'])
  })
  test('two different hours of one line are refused', async () => {
    const table = paste('hearing', [
      ['案号', '开庭日期', '时间'],
      [number(0), '2027/2/3 9:00', '14:30'],
      [number(1), '2027/2/3 9:00', '09:00'],
    ])
    table.shared.on = TODAY
    await table.save()
    expect(sendAction.mock.calls.map(([, act]) => act.with.suit)).toEqual(['S1'])
  })
  test("a known hearing's new day keeps the table open", async () => {
    const lines = DEFENDANTS.map((_, i) => [number(i), '2027-2-3 9:00'])
    for (const first of [0, 1]) {
      const table = paste('hearing', lines.slice(first), { remarks: ['已登记：2027-01-25 开庭'] })
      table.shared.on = TODAY
      await table.save()
      expect(table.isFinished()).toBe(first === 1)
    }
  })
  test("an enforcement's number is told from the trial's", () => {
    const table = paste('enforcement_numbered', [
      ['案号', '执行依据'],
      [number(5, '执'), number(3)],
    ])
    expect(shown(table, 'case_no')).toEqual([`S3 ${number(5, '执')}`])
  })
  test('a service reaches only the defendants that the line names', () => {
    const table = paste('served', [
      ['案号', '受送达人', '送达日期', '送达方式'],
      [number(1), '邵峰', '2027-1-8', '邮寄送达'],
      [number(0), '', '2027-1-9', '电子'],
      [number(3), '', '2027-1-9', '电子'],
      [number(4), '纪南星', '2027-1-9', '电子'],
    ])
    expect(shown(table, 'on', 'served_by')).toEqual([
      '唐雨0 2027-01-09 电子',
      '邵峰1 2027-01-08 邮寄',
    ])
    expect(doubts(table)).toEqual(['未写明是哪名被告', '有同名被告'])
  })
  test('its length is limited', () =>
    expect(paste('accepted', Array(1001).fill('唐雨')).list.value.refusal).toContain('1000 行'))
})

describe('the table', () => {
  test('a column fills the rows below, and an empty cell keeps the others in step', () => {
    const table = open('accepted')
    const column = field(table, 'case_no')
    expect(
      table.pasteAt(table.rows[2], column, `案号\n(2027)鲁9902民初7号\n\n${number(9)}\n`),
    ).toBe('')
    expect(shown(table, 'case_no').slice(1)).toEqual([
      'S1 ',
      `S2 ${number(7)}`,
      'S3 ',
      `S4 ${number(9)}`,
    ])
    expect(table.pasteAt(table.rows[4], column, `${number(1)}\n${number(2)}`)).toContain(
      '只有 1 行',
    )
  })
  test('empty cells around a single value keep it in its row', () => {
    const [table, text] = [open('accepted'), '\r\n\r\n2027/1/5\r\n\r\n']
    expect([hasSeveralCells(text), hasSeveralCells('2027/1/5\r\n')]).toEqual([true, false])
    table.pasteAt(table.rows[0], field(table, 'on'), text)
    expect(shown(table, 'on')).toEqual(['S0 ', 'S1 ', 'S2 2027-01-05', 'S3 ', 'S4 '])
  })
  test('a first choice that could be a heading stays a value', () => {
    const table = open('fee_due')
    expect(table.pasteAt(table.rows[0], field(table, 'fee_kind'), '保全费\n公告费\n')).toBe('')
    expect(shown(table, 'fee_kind').slice(0, 2)).toEqual(['S0 保全费', 'S1 公告费'])
  })
  test("a column under another field's heading is refused", () => {
    const table = open('hearing')
    const refusal = table.pasteAt(table.rows[0], field(table, 'on'), '开庭日期\n2027/2/3\n')
    expect([refusal, shown(table, 'on')[0]]).toEqual([expect.stringContaining('不符'), 'S0 '])
  })
  test("an hour that is typed into the hearing's day moves to its own cell", () => {
    const table = open('hearing')
    table.type(table.rows[0], 'until', '2027/2/3 14:30')
    table.tidy(table.rows[0], field(table, 'until'))
    expect(shown(table, 'until', 'time')[0]).toBe('S0 2027-02-03 14:30')
  })
  test('a blank that may be merged is left empty only at the word of the officer', async () => {
    const table = paste('hearing', [
      ['案号', '开庭日期', '开庭时间'],
      [number(0), '2027/2/3', '9:00'],
      [number(1), '2027/2/4', ''],
    ])
    Object.assign(table.shared, { on: TODAY, time: '15:00' })
    await table.save()
    expect(table.rows[1].refusal).toContain('“同上”或“留空”')
    table.takeOffer(field(table, 'time'), '留空')
    expect(table.refusalOf(table.rows[1])).toBe('')
    await table.save()
    expect(sendAction.mock.calls.map(([, , { time }]) => time)).toEqual(['9:00', ''])
  })
  test('a list that is pasted into a cell still finds its own rows', () => {
    const table = open('accepted')
    table.pasteAt(table.rows[0], field(table, 'case_no'), `${number(7)}\t唐雨晴\n`)
    expect(shown(table, 'case_no')).toEqual([`S1 ${number(7)}`])
  })
  test('a known step is entered again only on request', () => {
    const table = open('hearing', { remarks: ['法院已告知'] })
    expect(shown(table)).toEqual(['S1', 'S2', 'S3', 'S4'])
    table.toggleAll()
    expect(shown(table)).toHaveLength(5)
  })
  test('a delivered paper selects its row, and what is typed outranks what it proposes', () => {
    const table = open('accepted')
    table.attach(table.rows[1], new File([], '通知.pdf'), { case_no: number(1) })
    expect(shown(table, 'case_no')).toEqual([`S1 ${number(1)}`])
    table.type(table.rows[1], 'case_no', number(2))
    expect(shown(table, 'case_no')).toEqual([`S1 ${number(2)}`])
  })
  test('a refused row keeps its input and asks its question, while the others are saved', async () => {
    const table = open('accepted')
    const [first, second, third] = table.rows
    Object.assign(table.shared, { on: '2027-01-05', reason: '法院电话告知' })
    table.type(first, 'on', '2027.1.6')
    table.type(third, 'reason', '')
    sendAction.mockRejectedValueOnce(new Error('请填写“采用该文书的理由”'))
    await table.save()
    expect(
      sendAction.mock.calls.map(([, act, { on }]) => [act.with.suit, act.with.if_new, on]),
    ).toEqual([
      ['S0', true, '2027-01-06'],
      ...['S1', 'S3', 'S4'].map((suit) => [suit, true, '2027-01-05']),
    ])
    expect([first.questions.length, third.refusal]).toEqual([1, '请填写说明'])
    table.shared.on = '2027-01-07'
    expect(shown(table, 'on')).toEqual(['S0 2027.1.6', 'S2 2027-01-07'])
    expect(table.valueOf(second, field(table, 'on'))).toBe('2027-01-05')
  })
  test('no further row is tried while the server cannot be reached', async () => {
    const table = open('accepted')
    Object.assign(table.shared, { on: '2027-01-05', reason: '法院电话告知' })
    sendAction.mockRejectedValueOnce({ code: 'offline', message: '无法连接服务器' })
    await table.save()
    expect([sendAction.mock.calls.length, shown(table).length]).toEqual([1, 5])
  })
})

describe('freezes and measures', () => {
  const KINDS = ['存款', '动产', '不动产或其他']
  const rowOf = (i, fields, own) => ({
    reference: `S${i}`,
    case_no: number(i),
    enforcement_no: number(50 + i, '执'),
    defendants: DEFENDANTS[i],
    act: { key: 'preserved', with: {}, fields: [...fields, ...SOURCE] },
    ...own,
  })
  const step = { key: 'preserved', event: 'preserved', route: 'days' }
  const write = (table, ...lines) => {
    table.pasted.text = lines.map((line) => line.join('\t')).join('\n')
    return table
  }
  const openFreezes = () => {
    const fields = [
      { key: 'thing', label: '财产' },
      { key: 'kind', label: '种类', kind: 'choice', choices: KINDS },
    ]
    const rows = [0, 1].map((i) => rowOf(i, fields))
    return createProgressTable({ ...step, is_repeatable: true }, rows, TODAY)
  }
  const HEAD = ['案号', '财产', '种类']
  const [ACCOUNT, CAR] = [
    [number(0), '账户', '银行存款'],
    [number(50, '执'), '轿车', '车辆'],
  ]

  test('each line of a case gets a row, which leaves with its line', () => {
    const table = write(openFreezes(), HEAD, ACCOUNT, CAR, CAR)
    expect(shown(table, 'thing', 'kind')).toEqual(['S0 账户 存款', 'S0 轿车 动产', 'S0 轿车 动产'])
    expect(write(table, HEAD, CAR).rows).toHaveLength(2)
  })
  test('a saved line is not sent again, and a later line is not lost in its row', async () => {
    const table = write(openFreezes(), HEAD, ACCOUNT, CAR)
    sendAction.mockResolvedValueOnce({}).mockRejectedValueOnce(new Error('日期有误'))
    await table.save()
    expect(shown(table, 'thing')).toEqual(['S0 轿车'])
    await table.save()
    write(table, HEAD, [number(0), '房屋', '房产'])
    expect(shown(table, 'thing', 'kind')).toEqual(['S0 房屋 不动产或其他'])
    expect(sendAction.mock.calls.map(([, , { thing }]) => thing)).toEqual(['账户', '轿车', '轿车'])
  })
  test("a freeze's own number does not hide its case, and another enforcement's does", () => {
    const lines = ['执保', '执'].map((kind, i) => [number(9, kind), DEFENDANTS[i][0], '账户'])
    const table = write(openFreezes(), ['案号', '被申请人', '财产'], ...lines)
    expect([shown(table, 'thing'), doubts(table)]).toEqual([['S0 账户'], ['所选案件中没有该案']])
  })
  test('a renewal goes to the thing that its line names, and is never guessed', () => {
    const rows = [
      [0, '账户'],
      [0, '房屋'],
      [1, '轿车'],
    ].map(([i, thing]) => rowOf(i, [day('on', '查封冻结日')], { thing }))
    const table = createProgressTable(step, rows, TODAY)
    const things = () => table.ticked.value.map(({ thing }) => thing)
    write(table, [number(0), TODAY], [number(1), TODAY])
    expect([things(), doubts(table)]).toEqual([['轿车'], ['未写明是哪项财产']])
    write(
      table,
      ['案号', '财产', '续行日期'],
      [number(0), '房屋', TODAY],
      [number(1), '账户', TODAY],
    )
    expect([things(), doubts(table)]).toEqual([['房屋'], ['财产与已登记的不符']])
  })
  test('a renewal of one of two namesakes needs its owner, or a choice', () => {
    const rows = DEFENDANTS[1].map((owners) =>
      rowOf(1, [day('on', '查封冻结日')], { thing: '账户', owners }),
    )
    const table = createProgressTable(step, rows, TODAY)
    write(table, ['案号', '财产', '续行日期'], [number(1), '账户', TODAY])
    expect([table.ticked.value, doubts(table)]).toEqual([[], ['有同名财产']])
    write(table, ['案号', '财产', '所有人', '续行日期'], [number(1), '账户', '邵峰', TODAY])
    expect(table.ticked.value.map(({ owners }) => owners)).toEqual(['邵峰'])
  })

  describe('the things that rows name', () => {
    const FORM = [
      day('on', '查封冻结日'),
      { key: 'pick', label: '已有财产', kind: 'choice', choices: ['甲'], optional: true },
      { key: 'thing', label: '财产', optional: true, needed_without: 'pick' },
      { key: 'rank', label: '顺位', kind: 'choice', choices: ['首封', '轮候'], optional: true },
      { ...day('until', '到期日'), optional: true },
    ]
    const [ON, EARLY, LATE] = ['2026-12-05', '2027-01-31', '2027-12-04']
    const thing = (id, own) => ({ id, name: '账户', picks: [{ pick: id, label: id }], ...own })
    const FROZEN = {
      things: [thing('a', { was_frozen: true })],
      terms: [{ freeze: 'f', name: '账户', on: ON, until: EARLY }],
    }
    const openWith = (known, ...loans) => {
      const rows = (loans.length ? loans : [{}]).map((own) =>
        rowOf(1, FORM, { things: [], terms: [], ...known, ...own }),
      )
      const table = createProgressTable({ ...step, is_repeatable: true }, rows, TODAY)
      table.shared.on = ON
      return table
    }
    const pasteEnds = (table, ...ends) =>
      write(table, ['案号', '财产', '到期日'], ...ends.map((end) => [number(1), '账户', end]))
    const sent = () => sendAction.mock.calls.map(([, action]) => action.with)
    const picksSent = async (table) => (await table.save(), sent().map(({ pick }) => pick))

    test('two rows are two things, and a row that is sent again is the same one', async () => {
      const table = pasteEnds(openWith({}), EARLY, EARLY)
      sendAction.mockResolvedValueOnce({}).mockRejectedValueOnce({ code: 'offline', message: '' })
      await table.save()
      expect(await picksSent(table)).toEqual(['new', 'new', 'new'])
      const [first, second, again] = sent().map(({ token }) => token)
      expect([first === second, second === again]).toEqual([false, true])
    })
    test('a line that finds two loans of one case is written once', async () => {
      const loans = [{ contract_no: 'A' }, { reference: 'T', contract_no: 'B' }]
      const table = pasteEnds(openWith({ case_key: 'S1' }, ...loans), EARLY, LATE)
      expect(shown(table, 'until')).toEqual([`S1 ${EARLY}`, `S1 ${LATE}`])
      await table.save()
      expect(table.isFinished()).toBe(true)
      expect(shown(pasteEnds(openWith({}, ...loans), EARLY))).toEqual(['S1', 'T'])
    })
    test('a stored entry repeats one row, and any other namesake is asked about', async () => {
      const table = pasteEnds(openWith(FROZEN), EARLY, EARLY)
      expect(table.ticked.value).toEqual([table.rows[1]])
      expect(await picksSent(table)).toEqual([])
      expect(table.refusalOf(table.rows[1])).toBe('请选择本行是哪项财产')
      table.type(table.rows[1], 'pick', 'new')
      expect(await picksSent(table)).toEqual(['new'])
    })
    test('a repeated row that is ticked is asked about too', () => {
      const table = pasteEnds(openWith(FROZEN), EARLY)
      table.toggleAll()
      expect(table.ticked.value).toEqual([])
      table.tick(table.rows[0], true)
      expect(table.matchOf(table.rows[0]).choices.map(({ pick }) => pick)).toEqual(['a', 'new'])
    })
    test('a thing that was never frozen takes its row, unless two rows may mean it', async () => {
      const known = { things: [thing('a'), thing('b', { gone_on: '2026-01-05' })] }
      expect(await picksSent(pasteEnds(openWith(known), EARLY, LATE))).toEqual([])
      expect(await picksSent(pasteEnds(openWith(known), EARLY))).toEqual(['a'])
    })
    test("a column of debtors can fill the owners, and another owner's row is new", async () => {
      const table = openWith({ things: [thing('a', { owners: '唐雨晴', was_frozen: true })] })
      write(table, ['被执行人', '财产'], ['邵峰', '账户'])
      table.pasted.chosenFields[0] = 'owner'
      expect([shown(table, 'owner'), await picksSent(table)]).toEqual([['S1 邵峰'], ['new']])
    })
    test('是 is read by its heading, a name may tell the rank, and a blank asks nothing', async () => {
      const ranks = (heading, ...cells) => {
        const lines = cells.map(([name, cell]) => [number(1), name, cell])
        return write(openWith({}), ['案号', '财产', heading], ...lines)
      }
      const table = ranks('轮候', ['甲', '是'], ['乙', ''], ['丙（轮候查封）', ''])
      expect(shown(table, 'rank')).toEqual(['S1 轮候', 'S1 ', 'S1 轮候'])
      expect(await picksSent(table)).toHaveLength(3)
      expect(shown(ranks('是否首封', ['甲', '是'], ['乙', '否']), 'rank')).toEqual([
        'S1 首封',
        'S1 轮候',
      ])
    })
  })

  test('a cell with two names is not cut to the first', () => {
    const party = { key: 'party', kind: 'choice', choices: ['唐雨', '邵峰'] }
    expect(readValue(party, '唐雨、邵峰', TODAY)).toBe('唐雨、邵峰')
  })
})
