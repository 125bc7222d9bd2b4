/**
 * Reads whatever is pasted into the table, be it into the box for lists or into a cell. It finds what
 * each column means, and which rows each line concerns.
 */
import type { components } from '../../api/bank'
import { caseNumberKey, readCaseNumber, stepAllowsNumber } from '../../common/case-number'
import { normalise } from '../suits/views'
import type { Field, Values } from '../ui/types'
import { WAITING } from './named-things'
import { readCells, readChoice, readDay, readTime, splitCells, splitList } from './pasted-cells'

type Row = components['schemas']['ProgressRow'] & { key: string }
export const LIST_LINES_MAX = 1000

export interface ListQuestion {
  text: string
  event: string
  /** Several lines may concern one suit. */
  isRepeatable?: boolean
  today: string
  rows: Row[]
  fields: Field[]
  /** The borrowers of the open suits that are not in the table. */
  otherNames: string[]
  /** The officer's answers: a field's key or '' by a column's index, a row's key by a line's number. */
  chosenFields: Record<number, string>
  chosenRows: Record<number, string>
  /** The rows below and the fields beside the cell that was pasted into, both beginning with it. */
  at?: { rows: Row[]; fields: Field[] }
}
export interface ListColumn {
  title: string
  /** What the column tells about a line's case. */
  finds?: 'contract' | 'number' | 'name' | 'party' | 'thing' | 'owner'
  /** The key of the field that it fills, or ''. */
  field: string
}
export interface ListLine {
  number: number
  text: string
  /** Has every field that the list fills in some line, so that a blank is ''. */
  values: Values
  /** The value above each blank. Excel copies a merged cell's value only into its first line. */
  above: Values
  /** Quotes a cell that fills no field, and says that the step has failed. */
  denial?: string
  rows: Row[]
  /** Why the line has found no row by itself, and the rows among which the officer may choose. */
  why?: string
  candidates?: Row[]
}
export interface PastedList {
  columns: ListColumn[]
  lines: ListLine[]
  isYearAssumed?: boolean
  /** No column tells about the cases, so the lines have found their rows by position. */
  isByPosition?: boolean
  refusal?: string
}

/* --- the columns ------------------------------------------------------------------------------ */

const FINDING_HEADINGS = [
  ['contract', /^(借款|贷款)?(合同|协议)(编号|号)$/],
  ['number', /^(原|一审|诉讼|审判|执行依据|执行)(案号|文号)$|^案号$/],
  ['party', /^受送达人/],
  ['thing', /^(保全|查封|冻结)?财产(名称)?$|^标的物$/],
  ['owner', /^(财产)?(所有权?|产权|权属)人$|^户名$/],
  ['name', /^(被告人?|被执行人|被申请人|借款人|当事人|客户)(姓名|名称)?$|^姓名$/],
] as const
/** Further headings of a field, by its key or by event and key. 日期 and 时间 are left off. */
const HEADINGS: Record<string, string[]> = {
  'accepted.on': ['受理'],
  'accepted.case_no': ['立案案号', '一审案号'],
  'decided.on': ['裁判'],
  'decision_served.on': ['送达', '签收'],
  'served.on': ['签收'],
  'fee_due.on': ['通知'],
  'fee_due.until': ['缴费截止', '交费期限'],
  'preserved.on': ['查封', '冻结', '保全', '续行', '续封', '续冻'],
  'preserved.until': ['届满', '期限届满', '截止', '保全到期', '查封到期', '冻结到期'],
  'measure.until': ['届满', '到期', '拍卖'],
  'enforcement_ended.on': ['终本', '结案', '裁定'],
  'hearing.on': ['通知'],
  'proof_due.on': ['通知'],
  room: ['开庭地点', '地点', '审判庭', '开庭法庭'],
  how: ['结案方式'],
  thing: ['财产名称', '保全财产', '查封财产', '冻结财产', '标的物'],
  kind: ['财产种类', '财产类型'],
  owner: ['所有人', '财产所有人', '所有权人', '产权人', '权属人', '户名'],
  rank: ['轮候', '是否轮候', '轮候查封', '是否首封', '顺位', '查封顺位', '冻结顺位'],
  measure: ['执行措施'],
  payment_code: ['缴费码', '交款码', '缴款识别码'],
  way: ['适用程序', '程序'],
  sum: ['受理费', '案件受理费', '诉讼费', '应缴金额', '应交金额', '保全费', '公告费', '上诉费'],
}
const stem = (heading: string) => normalise(heading).replace(/元$|(日期|时间|日)$/, '')
const isHeadingOf = (field: Field, event: string, cell: string) =>
  [field.label.replace(/（.*/, ''), HEADINGS[field.key], HEADINGS[`${event}.${field.key}`]]
    .flat()
    .some((heading) => heading && stem(heading) && stem(heading) === stem(cell))
const findsByHeading = (cell: string) =>
  FINDING_HEADINGS.find(([, pattern]) => pattern.test(normalise(cell)))?.[0]
const isSurelyValue = (q: ListQuestion, cell: string) =>
  readDay(cell, q.today) ||
  readCaseNumber(cell) ||
  /^[\d,.]+$/.test(cell) ||
  q.rows.some((row) => row.defendants.includes(cell))
/** 保全费 and 拍卖 are both headings and values, but no heading stands beside a value. */
const isHeadingLine = (q: ListQuestion, cells: string[]): boolean =>
  !cells.some((cell) => isSurelyValue(q, cell)) &&
  cells.some(
    (cell) =>
      findsByHeading(cell) ||
      /^(日期|时间)$/.test(cell) ||
      q.fields.some((field) => isHeadingOf(field, q.event, cell)),
  )

const SEPARATORS = /[、,，;；\n]/
const namesIn = (cell: string, known: Set<string>) =>
  cell
    .split(SEPARATORS)
    .filter((part) => !/^\s*(原告|申请执行人)/.test(part))
    .map((part) => part.replace(/^\s*(被告|被执行人)([一二三四五\d]?[:：])?|等(\d*人)?\s*$/g, ''))
    .flatMap((part) => (known.has(normalise(part)) ? part : part.split(/\s/)))
    .flatMap((name) => normalise(name) || [])
const contractsIn = (cell: string) =>
  [cell, ...cell.split(SEPARATORS)].flatMap((one) => normalise(one) || [])

/** One odd cell must not decide what its column means. */
const areMost = (cells: string[], fits: (cell: string) => unknown) =>
  cells.length > 0 && 2 * cells.filter(fits).length >= cells.length
/** 开庭时间 heads the hours beside a column 开庭日期, and often the days without one. */
const isColumnOfHours = (heading: string, headings: string[], cells: string[]) =>
  /^(开庭)?$/.test(stem(heading)) &&
  (headings.some((other) => /^开庭日期?$/.test(normalise(other)))
    ? normalise(heading).endsWith('时间')
    : areMost(cells, readTime))

/** A column without a heading fills a field only if nothing else can be meant. A sum never does. */
const guessField = (
  q: ListQuestion,
  heading: string,
  headings: string[],
  cells: string[],
): string => {
  const has = (key: string) => q.fields.some((field) => field.key === key)
  const numbers = cells.flatMap((cell) => readCaseNumber(cell) ?? [])
  if (numbers.length && has('case_no')) {
    const isOfStep = numbers.some((number) => stepAllowsNumber(q.event, number))
    // The number of another step only finds the case.
    if (!isOfStep && numbers.some(({ type }) => type === 'trial' || type === 'enforcement'))
      return ''
    if (isOfStep && (q.event === 'enforcement_numbered' || !heading)) return 'case_no'
  }
  if (isColumnOfHours(heading, headings, cells)) return has('time') ? 'time' : ''
  const named = q.fields.find((field) => isHeadingOf(field, q.event, heading))
  if (named || stem(heading)) return named?.key ?? ''
  if (!areMost(cells, (cell) => readDay(cell, q.today))) return ''
  if (has('time') && cells.some((cell) => readDay(cell, q.today)?.time)) return 'until'
  const dayFields = q.fields.filter(({ kind }) => kind === 'date')
  return dayFields.length === 1 ? dayFields[0]!.key : ''
}

/** The person whom a measure concerns also helps to find its case. */
const onlyFills = (field: string) => !!field && field !== 'party'

const readColumns = (
  q: ListQuestion,
  headings: string[],
  lines: string[][],
  names: Set<string>,
) => {
  const contracts = new Set(q.rows.map((row) => normalise(row.contract_no ?? '')))
  const things = new Set(q.rows.flatMap((row) => (row.thing ? normalise(row.thing) : [])))
  const hasNameHeading = headings.some((cell) => /name|party/.test(findsByHeading(cell) ?? ''))
  const findsByContent = (cells: string[]) => {
    if (cells.some((cell) => contractsIn(cell).some((one) => contracts.has(one)))) return 'contract'
    if (cells.some(readCaseNumber)) return 'number'
    if (cells.some((cell) => things.has(normalise(cell)))) return 'thing'
    const hasNames = cells.some((cell) => namesIn(cell, names).some((name) => names.has(name)))
    return hasNames && !hasNameHeading ? 'name' : undefined
  }
  const width = Math.max(0, ...lines.map((cells) => cells.length))
  const guessed = Array.from({ length: width }, (_, i): ListColumn => {
    const cells = lines.flatMap((line) => line[i] || [])
    const heading = headings[i] ?? ''
    const field = guessField(q, heading, headings, cells)
    const finds = onlyFills(field) ? undefined : (findsByHeading(heading) ?? findsByContent(cells))
    return { title: heading || `第 ${i + 1} 列`, field, finds }
  })
  const isContested = (key: string) => guessed.filter(({ field }) => field === key).length > 1
  const isTaken = (key: string) => Object.values(q.chosenFields).includes(key)
  return guessed.map(({ field, finds, title }, i): ListColumn => {
    const own = q.chosenFields[i] ?? (isContested(field) || isTaken(field) ? '' : field)
    // A column of debtors that the officer takes for the owners goes on finding the cases.
    const isNeeded = !onlyFills(own) || (own === 'owner' && finds === 'name')
    return { title, field: own, finds: isNeeded ? finds : undefined }
  })
}

/* --- the lines -------------------------------------------------------------------------------- */

/** A row with its texts normalised. */
interface Sought {
  row: Row
  contract: string
  number: string
  enforcement: string
  names: string[]
}
type Found = Pick<ListLine, 'rows' | 'why' | 'candidates'>
const ask = (why: string, among: Sought[] = []): Found => ({
  rows: [],
  why,
  candidates: among.map(({ row }) => row).filter((row) => row.act),
})
const countSuits = (some: Sought[]) => new Set(some.map(({ row }) => row.reference)).size

interface Clues {
  contracts: string[]
  numbers: string[]
  names: string[]
  /** The names of those who were served. */
  parties: string[]
  thing?: string
  owner?: string
}
/** A line concerns one freeze: the only one of its name and owner, or else of its case. */
const findFreezes = (fitting: Sought[], { thing, owner }: Clues): Found => {
  const freezes = fitting.filter(({ row }) => row.thing)
  const named = freezes.filter(
    ({ row }) =>
      (!thing || normalise(row.thing!) === thing) &&
      (!owner || !row.owners || row.owners.split('、').map(normalise).includes(owner)),
  )
  if (!named.length) return ask('财产与已登记的不符', freezes)
  if (named.length > 1) return ask(thing ? '有同名财产' : '未写明是哪项财产', named)
  return { rows: named.map(({ row }) => row) }
}
/** Of a service's rows, a line concerns those of the defendants that it names. */
const findDefendants = (fitting: Sought[], { parties }: Clues): Found => {
  const isOnlyDefendant = ({ row }: Sought) => !row.party || row.defendants.length === 1
  if (fitting.every(isOnlyDefendant)) return { rows: fitting.map(({ row }) => row) }
  const nameOf = ({ row }: Sought) => normalise(row.party_name ?? '')
  const named = fitting.filter((one) => parties.includes(nameOf(one)))
  if (!named.length) return ask('未写明是哪名被告', fitting)
  const hasNamesake = (one: Sought) => one.names.filter((name) => name === nameOf(one)).length > 1
  return named.some(hasNamesake) ? ask('有同名被告', named) : { rows: named.map(({ row }) => row) }
}

const findWithinSuits = (fitting: Sought[], clues: Clues): Found =>
  (fitting.some(({ row }) => row.thing) ? findFreezes : findDefendants)(fitting, clues)

/** A freeze and a resumed enforcement have numbers that the bank may not know. */
const hasOwnNumberFor = (one: Sought, number: string) => {
  const type = readCaseNumber(number)?.type
  if (type === 'freeze' || type === 'resumption') return false
  return !!(type === 'enforcement' ? one.enforcement : one.number)
}

/** A line gives no row a doubtful number. The officer may still type it, and say why it is right. */
const doubtAboutNumber = (event: string, text = '') => {
  const number = readCaseNumber(text)
  if (!number) return '没有可识别的案号'
  if (number.isSeveral) return '含多个案号'
  return stepAllowsNumber(event, number) ? undefined : `“${number.code}”案号不适用于该事项`
}

/** Numbers decide. Names alone find a suit only if it has them all, and no other suit may be meant. */
const findRows = (all: Sought[], clues: Clues, otherNames: Set<string>): Found => {
  const { contracts, numbers, names } = clues
  const ofContract = all.filter((one) => !contracts.length || contracts.includes(one.contract))
  const ofNumber = ofContract.filter((one) =>
    [one.number, one.enforcement].some((own) => numbers.includes(own)),
  )
  const fitting = ofNumber.length
    ? ofNumber
    : ofContract.filter((one) => !numbers.some((number) => hasOwnNumberFor(one, number)))
  const named = fitting.filter((one) => names.some((name) => one.names.includes(name)))
  if (fitting.length && (contracts.length || ofNumber.length))
    return names.length && !named.length
      ? ask('被告与该案不符', fitting)
      : findWithinSuits(fitting, clues)
  if (!named.length) return ask('所选案件中没有该案')
  const whole = named.filter((one) => names.every((name) => one.names.includes(name)))
  if (!whole.length) return ask('被告与该案不完全相符', named)
  if (countSuits(whole) > 1) return ask('有同名被告', whole)
  if (names.some((name) => otherNames.has(name))) return ask('未勾选的案件中有同名被告', whole)
  return findWithinSuits(whole, clues)
}

/** 是 and 否 mean nothing without their heading. */
const readRank = (heading: string, cell = '') => {
  if (!/^[是否]$/.test(cell) || !/轮候|首封/.test(heading)) return cell
  return (cell === '是') === heading.includes(WAITING) ? WAITING : '首封'
}

const readValues = (q: ListQuestion, columns: ListColumn[], cells: string[]): Values => {
  const filled = columns.flatMap((column, i): [Field, string][] => {
    const field = q.fields.find(({ key }) => key === column.field)
    const cell = column.field === 'rank' ? readRank(column.title, cells[i]) : cells[i]
    return field && cell ? [[field, cell]] : []
  })
  const values = readCells(filled, q.fields, q.today)
  if (q.fields.some(({ key }) => key === 'rank') && /[（(]轮候/.test(values.thing ?? ''))
    values.rank ??= WAITING
  const kinds = q.fields.find(({ key }) => key === 'fee_kind')?.choices ?? []
  const sums = columns.find(({ field }) => field === 'sum')
  const kindInHeading = sums && values.sum && readChoice(kinds, stem(sums.title))
  return kindInHeading ? { fee_kind: kindInHeading, ...values } : values
}

const FAILURE =
  /失败|[不未]成功|退回|退件|拒[收签绝]|查无|无人(?!机)|无法|未能|未果|不予|取消|作废|无效/
const NO_FAILURE = RegExp(
  `^(|否|不是|不适用|正常|[×✗]|no?|false|n/a|[-—－/0.]+|(未|暂?无|没有)被?(${FAILURE.source})?)$`,
  'i',
)
/** The words for each step's own success. A fee notice is no less received for being 未缴费. */
const SERVICE = '送达|送到|签收|妥投|投递|收到|领取'
const SUCCESS: Record<string, string> = {
  accepted: '立案|受理',
  served: SERVICE,
  decision_served: SERVICE,
  hearing: '排期',
  decided: '判决|宣判',
  effective: '生效',
  preserved: '查封|冻结|保全|续行|续封|续冻',
  released: '解除|解封|解冻',
  enforcement: '申请|提交|受理',
  enforcement_numbered: '立案|受理',
  measure: '采取',
  measure_lifted: '解除',
}
const saysNo = (event: string, heading: string, cell: string): boolean => {
  const success = `(${[SUCCESS[event] ?? [], '成功'].flat().join('|')})`
  const tellsOfFailure = (text: string) =>
    FAILURE.test(text) || RegExp(`(未|没有|待)${success}`).test(text)
  // Under 是否退回 or 退回原因, anything but a no reports a failure. 签收/退回 may head either.
  if (heading.split(/[/、或]/).every(tellsOfFailure))
    return !NO_FAILURE.test(cell) && !RegExp(`^(已|本人)?${success}+$`).test(cell)
  if (/^(否|未|无|[×✗N])$/i.test(cell))
    return RegExp(`^(是否已?|已)${success}+$|${success}(与否|结果|状态|情况)$|^结果$`).test(heading)
  return tellsOfFailure(cell)
}
const findDenial = (q: ListQuestion, columns: ListColumn[], cells: string[]) => {
  const denies = ({ title, field, finds }: ListColumn, i: number) =>
    (!field || field === 'reason') &&
    finds !== 'thing' &&
    saysNo(q.event, normalise(title), cells[i] ?? '')
  const at = columns.findIndex(denies)
  return at < 0 ? undefined : `“${columns[at]!.title}”为“${cells[at]}”`
}

type ReadLine = Omit<ListLine, keyof Found> & { cells: string[] }
/** `body` has each line's index in the pasted text, and its cells. */
const readLines = (q: ListQuestion, columns: ListColumn[], body: [number, string[]][]) => {
  const all = body.map(([, cells]) => readValues(q, columns, cells))
  const blanks = Object.fromEntries(all.flatMap(Object.keys).map((key) => [key, '']))
  const last: Values = {}
  return body.map(([index, cells], i): ReadLine => {
    const own = all[i]!
    const above = Object.fromEntries(Object.entries(last).filter(([key]) => !own[key]))
    Object.assign(last, own)
    const text = cells.filter(Boolean).join(' ')
    const denial = findDenial(q, columns, cells)
    return { number: index + 1, text, cells, denial, values: { ...blanks, ...own }, above }
  })
}

/** Lines that give one row different values cancel each other, unless the officer has chosen one. */
const questionRivals = (q: ListQuestion, lines: ListLine[]): ListLine[] => {
  const byRow = new Map<Row, ListLine[]>()
  for (const line of lines)
    for (const row of line.rows) byRow.set(row, [...(byRow.get(row) ?? []), line])
  const isChosen = (line: ListLine) => !!q.chosenRows[line.number]
  return lines.map((line) => {
    const rival = line.rows
      .flatMap((row) => byRow.get(row)!)
      .find(
        (other) =>
          JSON.stringify(other.values) !== JSON.stringify(line.values) &&
          (isChosen(other) || !isChosen(line)),
      )
    const why = rival && `与第 ${rival.number} 行对应同一案件`
    return why ? { ...line, rows: [], why, candidates: line.candidates ?? line.rows } : line
  })
}

/** A heading may stand below a title. */
const HEADING_WITHIN_LINES = 5

const refuse = (refusal: string): PastedList => ({ columns: [], lines: [], refusal })

const readByClues = (q: ListQuestion): PastedList => {
  const all = splitList(q.text)
  if (all.length > LIST_LINES_MAX) return refuse(`清单最多 ${LIST_LINES_MAX} 行：请分次粘贴。`)
  const headingAt = all.slice(0, HEADING_WITHIN_LINES).findIndex((cells) => isHeadingLine(q, cells))
  const headings = all[headingAt] ?? []
  const body = [...all.entries()].filter(
    ([i, cells]) => i > headingAt && cells.some(Boolean) && cells.join() !== headings.join(),
  )
  const sought = q.rows.map((row) => ({
    row,
    contract: normalise(row.contract_no ?? ''),
    number: caseNumberKey(row.case_no),
    enforcement: caseNumberKey(row.enforcement_no),
    names: row.defendants.map(normalise),
  }))
  const known = new Set(sought.flatMap(({ names }) => names))
  const otherNames = new Set(q.otherNames.map(normalise))
  const columns = readColumns(
    q,
    headings,
    body.map(([, cells]) => cells),
    known,
  )

  const readLine = ({ cells, ...line }: ReadLine): ListLine => {
    const { number, values, above } = line
    const under = (finds: string) => cells.filter((_, i) => columns[i]!.finds === finds)
    const namesUnder = (finds: string) => under(finds).flatMap((cell) => namesIn(cell, known))
    const namesServed = under('name').length === 1 && !under('party').length ? 'name' : 'party'
    const clues = {
      contracts: under('contract').flatMap(contractsIn),
      numbers: under('number').flatMap((cell) => caseNumberKey(cell) || []),
      names: [...namesUnder('name'), ...namesUnder('party')],
      parties: namesUnder(namesServed),
      thing: under('thing').map(normalise).find(Boolean),
      owner: under('owner').map(normalise).find(Boolean),
    }
    const found = findRows(sought, clues, otherNames)
    const numberDoubt =
      columns.some(({ field }) => field === 'case_no') && doubtAboutNumber(q.event, values.case_no)
    if (numberDoubt) return { ...line, ...ask(numberDoubt) }
    const isEmpty = !Object.values({ ...values, ...above }).some(Boolean)
    if (columns.some(({ field }) => field) && isEmpty)
      return { ...line, ...ask('没有可填入的内容') }
    const among = found.candidates ?? found.rows
    const chosen = among.find((row) => row.key === q.chosenRows[number])
    return { ...line, ...found, ...(chosen && { rows: [chosen], candidates: among }) }
  }
  const lacksYear = (cell: string, i: number) =>
    !!columns[i]!.field && !!readDay(cell, q.today)?.isYearAssumed
  const lines = readLines(q, columns, body).map(readLine)
  return {
    columns,
    lines: q.isRepeatable ? lines : questionRivals(q, lines),
    isYearAssumed: body.some(([, cells]) => cells.some(lacksYear)),
  }
}

/** An empty line stays, because it keeps the lines below it in step. */
const readByPosition = (q: ListQuestion, at: NonNullable<ListQuestion['at']>): PastedList => {
  const all = splitCells(q.text)
  const [first = []] = all
  const hasChoice = first.some((cell, i) => readChoice(at.fields[i]?.choices ?? [], cell))
  const headings = !hasChoice && isHeadingLine(q, first) ? first : []
  const body = [...all.entries()].slice(headings.length ? 1 : 0)
  if (body.length > at.rows.length)
    return refuse(`未粘贴：内容有 ${body.length} 行，而自该格起只有 ${at.rows.length} 行。`)
  if (all.some((cells) => cells.slice(at.fields.length).some(Boolean)))
    return refuse(`未粘贴：自该格起只有 ${at.fields.length} 列。`)
  const columns = at.fields.map(({ key }, i) => ({ title: headings[i] ?? '', field: key }))
  const misplaced = columns.find(({ title, field }, i) => {
    const cells = body.flatMap(([, line]) => line[i] || [])
    const meant = stem(title) && guessField(q, title, headings, cells)
    return meant && meant !== field
  })
  if (misplaced) return refuse(`未粘贴：“${misplaced.title}”与表中该列不符。请粘贴到对应的列。`)
  const lines = readLines(q, columns, body).map((line, i) => ({ ...line, rows: [at.rows[i]!] }))
  return { columns, lines, isByPosition: true }
}

/** A list that names cases finds its own rows, wherever it is pasted. */
export const readList = (q: ListQuestion): PastedList => {
  const list = readByClues(q)
  const namesCases = list.columns.length > 1 && list.columns.some(({ finds }) => finds)
  return !q.at || namesCases || list.refusal ? list : readByPosition(q, q.at)
}
