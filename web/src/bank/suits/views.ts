import { chineseWeekday, daysBetween, formatYuan } from '../../common/format'
import type { ExportColumn } from '../../common/list-export'
import { formatShortDate } from '../ui/short-date'
import { normaliseVariantCharacters } from './character-variants'
import {
  UNKNOWN,
  describeAmountTotal,
  describeMeasure,
  isWonButUnpaid,
  progressDayOf,
  recoveredOf,
  type ListAnswers,
  type SuitListRow as Row,
} from './rows'
import type { SuitListFilter } from './url-filter'

/** A tab of the list of cases, which is a stage, or a selection that crosses the stages. */
export interface ListView {
  key: string
  name: string
  /** It is chosen among the filters, and has no tab. */
  isFilter?: boolean
  /** Without it, the tab lists the rows whose `view` is its key. */
  has?: (row: Row) => unknown
  /** The page's title, if there is more to say than the tab's name. */
  heading?: (rows: Row[], answers: ListAnswers) => string | undefined
  /** What the tab adds to the total above the table. */
  sums?: (rows: Row[], answers: ListAnswers) => string | undefined
  /** The two lines of the column 情况, which replaces 已收回, 法院 and 最近进展. */
  lines?: (row: Row) => (string | undefined)[]
  /** If that column is a timetable, its order. The tab then opens in this order. */
  linesOrder?: (row: Row) => string
  /** The columns that the tab adds to the export. */
  columns?: ExportColumn<Row>[]
}

const join = (...parts: unknown[]) => parts.filter(Boolean).join('，')
const counted = (rows: Row[], has: (row: Row) => unknown, words: string) => {
  const n = rows.filter(has).length
  return n ? `${n} ${words}` : undefined
}
const usualLines = (row: Row) => [
  row.reason,
  row.loan ? row.since && `${formatShortDate(row.since)}起逾期` : row.court,
]
/** A filing has 0.00 whenever its court reports no fee, so that tells nothing of a paper notice. */
const feeToPay = ({ suit, filing }: Row) =>
  suit?.fee_to_pay ?? (Number(filing?.fee_open) ? filing?.fee_open : undefined)
const describeOpenFees = (rows: Row[]) => {
  const unpaid = rows.filter((row) => feeToPay(row) || isInStage(row, 'fee'))
  if (!unpaid.length) return '无待缴诉讼费'
  return `待缴诉讼费 ${describeAmountTotal(unpaid.map(feeToPay))}`
}

const ENFORCEMENT_COLUMNS: ExportColumn<Row>[] = [
  ['执行案号', (row) => row.enforcement?.number],
  ['申请或立案日', (row) => row.enforcement?.since, 'date'],
  ['欠款与另案重复', (row) => (row.isDebtRepeated ? '是' : '')],
  ['执行措施', (row) => row.enforcement?.measures.map(describeMeasure).join('；')],
  ['下一执行期限', (row) => row.enforcement?.next?.on, 'date'],
  ['执行期限事项', ({ enforcement: one }) => join(one?.next?.name, one?.next?.about)],
]

export const VIEWS: ListView[] = [
  { key: 'all', name: '全部', has: (row) => row.view },
  {
    key: 'loans',
    name: '待起诉',
    heading: (rows) => counted(rows, (row) => row.loan?.result === 'ready', '笔逾期贷款可起诉'),
    lines: usualLines,
  },
  {
    key: 'filing',
    name: '批量立案',
    heading: (rows) => counted(rows, (row) => row.filing?.waits_for_bank, '件案件待本行处理'),
    sums: (rows) =>
      `标的额 ${describeAmountTotal(rows.map((row) => row.suit?.total))}，${describeOpenFees(rows)}`,
    lines: ({ filing, reason, court, number }) => [
      filing && filing.says !== number ? filing.says : reason,
      join(filing?.received_on && `${formatShortDate(filing.received_on)}收件`, court),
    ],
    columns: [
      ['批次', (row) => row.filing?.batch],
      ['标的额（元）', (row) => row.suit?.total ?? '不明', 'money'],
      ['本行期限', (row) => row.filing?.due_on, 'date'],
      ['法院首次收件', (row) => row.filing?.received_on, 'date'],
      ['法院审查截止日', (row) => row.filing?.review_by, 'date'],
    ],
  },
  { key: 'trial', name: '审理中' },
  { key: 'judged', name: '已裁判' },
  { key: 'enforcing', name: '执行中', columns: ENFORCEMENT_COLUMNS },
  { key: 'ended', name: '已结束' },
  {
    key: 'hearing',
    name: '开庭安排',
    isFilter: true,
    has: (row) => row.hearing,
    linesOrder: ({ hearing }) => `${hearing?.on} ${hearing?.hour ?? ''}`,
    heading: (rows) =>
      counted(rows, (row) => row.hearing?.clash, '场庭审冲突，须更换出庭人员') ??
      counted(rows, (row) => !row.hearing?.goer, '场庭审未指定出庭人员') ??
      counted(rows, Boolean, '场庭审均已指定出庭人员'),
    lines: ({ hearing: one }) =>
      one
        ? [
            join(
              `${formatShortDate(one.on)} 周${chineseWeekday(one.on)} ${one.hour ?? '时间见传票'}`,
              one.goer ? `${one.goer}出庭` : '未指定出庭人员',
            ),
            join(one.clash, one.is_moved && '已改期，请告知出庭人员', one.court, one.room),
          ]
        : [],
    columns: [
      ['开庭日期', (row) => row.hearing?.on, 'date'],
      ['时间', (row) => row.hearing?.hour ?? '见传票'],
      ['法庭', (row) => row.hearing?.room],
      ['审判员', (row) => row.hearing?.judge],
      ['出庭人员', (row) => row.hearing?.goer ?? '未指定'],
      ['冲突', (row) => row.hearing?.clash],
    ],
  },
  {
    key: 'settlement',
    name: '和解',
    isFilter: true,
    has: (row) => row.settlement || row.suit?.progress?.code === 'settlement',
    heading: (_, { settlement }) => settlement?.title,
    sums: (_, { settlement }) => settlement?.context,
    lines: ({ settlement: one, court }) =>
      one ? [join(one.state, one.says), one.next] : ['已出调解书', court],
  },
  { key: 'unpaid', name: '胜诉未结清', isFilter: true, has: isWonButUnpaid },
  {
    key: 'enforcement',
    name: '强制执行',
    isFilter: true,
    has: (row) => /^(enforceable|enforcing|suspended)$/.test(row.suit?.progress?.code ?? ''),
    heading: (rows) => `执行案件 ${rows.length} 件`,
    lines: ({ enforcement: one, court, reason, suit }) => [
      one?.number ?? (one?.since ? '执行案号未登记' : court),
      join(
        one?.owed.stopped && reason,
        ...(one?.measures.map((measure) => !measure.has_ended && measure.name) ?? []),
        Number(suit?.recovered) && `已收回 ${formatYuan(suit!.recovered!)} 元`,
      ),
    ],
    columns: ENFORCEMENT_COLUMNS,
  },
]

/** The last tab lists things and not cases, so it is a page of its own. */
export const PROPERTY_TAB = { key: 'property', name: '财产', path: '/suits/property' }

/** Two of the filter's stages select cases that lack something, and the rows then say what. */
const LINES_OF_STAGE: Record<string, ListView['lines']> = {
  stopped: usualLines,
  undated: ({ suit, court }) => [suit?.lacks && `缺少${suit.lacks.join('、')}`, court],
}
export const viewOfFilter = ({ view, stage }: Pick<SuitListFilter, 'view' | 'stage'>): ListView => {
  const found = VIEWS.find(({ key }) => key === view) ?? VIEWS[0]!
  return stage === 'stopped' || stage === 'undated'
    ? { ...found, lines: LINES_OF_STAGE[stage] }
    : found
}

export const isInView = (row: Row, view: ListView): boolean =>
  view.has ? !!view.has(row) : row.view === view.key
export const linesOf = (row: Row, view: ListView): string[] =>
  (view.lines ?? usualLines)(row).flatMap((line) => line || [])

const describeProgress = ({ suit }: Row) => {
  const { what, on, after } = suit?.last_progress ?? {}
  return what && join(what, !on && (after ? `日期不详（${after} 以后）` : '日期不详'))
}
/** The two lines of the column 最近进展. A row that no court has received says how it stands. */
export const progressLinesOf = (row: Row, view: ListView): string[] => {
  const { what, on, after } = row.suit?.last_progress ?? {}
  if (!what) return linesOf(row, view).filter((line) => line !== row.court)
  return [on ?? (after ? `${after} 以后` : '日期不详'), what]
}

const listColumns = (view: ListView): ExportColumn<Row>[] => [
  ['借款人', (row) => row.borrower],
  ['合同号', (row) => row.contractNo],
  ['案号', (row) => row.number],
  ['欠款（元）', (row) => row.total, 'money'],
  ['金额说明', (row) => row.totalLabel],
  ['已收回（元）', recoveredOf, 'money'],
  ['状态', (row) => row.state.word],
  ['法院', (row) => row.court],
  ['最近进展日', (row) => row.suit?.last_progress?.on, 'date'],
  ['最近进展', describeProgress],
  ['情况', (row) => linesOf(row, view).join('；')],
  ['下一步', (row) => row.step && `${row.step.kind}：${row.step.act}`],
  ['期限事项', (row) => row.due?.name],
  ['截止日期', (row) => row.due?.on, 'date'],
  ['经办人', (row) => row.suit?.officer],
]
/** A sheet of paper has room only for what the screen shows. */
export const printedColumns = (view: ListView): ExportColumn<Row>[] => {
  const omitted = view.lines
    ? ['已收回（元）', '法院', '最近进展日', '最近进展']
    : ['情况', '期限事项']
  return listColumns(view).filter(([name]) => !omitted.includes(name))
}
export const exportedColumns = (view: ListView): ExportColumn<Row>[] => [
  ...listColumns(view),
  ['支行', (row) => row.branch],
  ['至少收回（元）', (row) => row.suit?.recovered_since, 'money'],
  ['缺少的日期', (row) => row.suit?.lacks?.join('、')],
  ['案件编号', (row) => row.suit?.reference],
  ['逾期起始日', (row) => row.since, 'date'],
  ['最早届满', (row) => row.expiry?.on, 'date'],
  ['届满事项', (row) => row.expiry?.name],
  ...(view.columns ?? []),
]

/** People type the brackets in case numbers and the dots in names in different ways. */
export const normalise = (text: string) =>
  normaliseVariantCharacters(text.normalize('NFKC'))
    .replace(/[\s.·•‧∙⋅●・。()]/g, '')
    .toLowerCase()
const searchTextOf = (row: Row) => {
  if (row.searchText) return row.searchText
  const { borrower, contractNo, number, court, branch, suit, enforcement } = row
  const measures = enforcement?.measures.filter((one) => !one.has_ended).map(describeMeasure)
  const numbers = [contractNo, number, suit?.reference, enforcement?.number]
  return (row.searchText = normalise(join(borrower, numbers, court, branch, measures)))
}

/** The same day of an earlier month. It only serves for comparison, and need not exist. */
const monthsBefore = (day: string, months: number) => {
  const month = Number(day.slice(0, 4)) * 12 + Number(day.slice(5, 7)) - 1 - months
  return `${Math.floor(month / 12)}-${String((month % 12) + 1).padStart(2, '0')}${day.slice(7)}`
}
/** An open suit without known progress after `since`. One that awaits its hearing is not idle. */
const isIdle = (row: Row, since: string) =>
  !!row.suit?.last_progress &&
  row.view !== 'ended' &&
  !row.hearing &&
  (progressDayOf(row) ?? '') <= since

/** A suit whose earlier cash is unknown never counts as one without cash. */
export const RECOVERIES: Record<string, { name: string; has: (row: Row) => boolean }> = {
  some: { name: '有回款', has: ({ suit }) => Number(suit?.recovered ?? suit?.recovered_since) > 0 },
  none: { name: '无回款', has: (row) => Number(recoveredOf(row)) === 0 },
  unknown: { name: '已收回不详', has: (row) => recoveredOf(row) === UNKNOWN },
}

/** Applies the filters that all tabs share. `memosOf` returns a row's memos, normalised. */
export const filterRows = (
  rows: Row[],
  filter: SuitListFilter,
  today: string,
  memosOf?: (row: Row) => string,
): Row[] => {
  const { branch, court, idle, officer, within } = filter
  const idleSince = idle ? monthsBefore(today, idle) : ''
  const recovery = RECOVERIES[filter.recovered]
  const text = normalise(filter.q)
  const isNear = (due: Row['due']) => due && daysBetween(today, due.on) <= within
  return rows.filter(
    (row) =>
      (!branch || row.branch === branch) &&
      (!court || row.court === court) &&
      (!idle || isIdle(row, idleSince)) &&
      (!recovery?.has || recovery.has(row)) &&
      (!officer || row.suit?.officer_id === officer) &&
      (!within || isNear(row.due) || isNear(row.expiry)) &&
      (!text || searchTextOf(row).includes(text) || memosOf?.(row).includes(text)),
  )
}

/**
 * `any` selects all suits, `stopped` those with a stopped sum, `undated` those that lack a day, and
 * `untold` those whose enforcing court does not know the present debt.
 */
export const isInStage = ({ suit, stage }: Row, wanted: string): boolean => {
  if (wanted === 'any') return !!suit
  if (wanted === 'stopped') return !!suit?.owed?.stopped
  if (wanted === 'undated') return !!suit?.lacks
  if (wanted === 'untold') return !!suit?.is_untold
  // A court may set the hearing while the fee is still unpaid.
  return (
    stage === wanted || (['fee', 'supplement'].includes(wanted) && suit?.filed?.stage === wanted)
  )
}

/** The name of the batch of the suits that were filed singly. */
export const NO_BATCH = '单件提交'
/** The tab's rows. A batch, a recent event or a to-do row selects its cases in whatever stage. */
export const rowsOfView = (rows: Row[], view: ListView, filter: SuitListFilter, today: string) => {
  const { batch, news, todo } = filter
  if (todo) return rows.filter((row) => row.isOfTodoRow)
  if (!batch && !news) return rows.filter((row) => isInView(row, view))
  return rows.filter(
    ({ filing }) =>
      filing &&
      (!batch || (filing.batch || NO_BATCH) === batch) &&
      (!news || daysBetween(filing.news?.[news] ?? '', today) <= 1),
  )
}
