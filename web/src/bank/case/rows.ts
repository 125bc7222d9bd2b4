import { longDate } from '../../common/format'
import { VOID_ENTRY_LABELS } from '../deadlines/types'
import { TONES, type Motion } from '../motions/motions'
import type { SuitEdit, SuitPageData } from '../suit/types'
import { actionsAt, isBesideTimeline, routed } from './stages'
import type { CaseAction, CaseRow, CaseStage, StageItem, Timeline } from './types'

/**
 * Joins the server's timeline with what the page has loaded anyway: the stages' states and actions,
 * the motions, and the suit's own history.
 */
export interface RowSources {
  page: Pick<SuitPageData, 'id' | 'reference' | 'history'>
  timeline: Timeline
  stages: CaseStage[]
  motions: Motion[]
  edits: SuitEdit[]
  may: (permission: string) => boolean
}
type Line = Omit<Timeline['rows'][number], 'acts'>

const rowOf = (line: Line): CaseRow => ({
  ...line,
  marks: [],
  links: [],
  acts: [],
  remedies: [],
  warnings: [],
  notes: [],
  stages: [],
  questions: [],
})
const scanLink = (loan: string, name: string, record?: string) =>
  record ? [{ name, href: `/api/suits/${loan}/evidence/${record}` }] : []

/* --- events ----------------------------------------------------------------------------------- */

const addEntry = (row: CaseRow, loan: string) => {
  const { title, says, state, by, reason, answer, misfit, scan, acts, on } = row.entry!
  const voided = VOID_ENTRY_LABELS[state]
  row.isVoid = !!voided
  row.acts.push(...routed('days', acts))
  row.links.push(...scanLink(loan, '证明材料', scan))
  if (title !== row.what) row.notes.push([on, title, says].join(' ').trim())
  else if (says !== row.says) row.notes.push(says)
  row.notes.push(`登记人 ${by}${reason ? `：${reason}` : ''}`)
  if (answer) row.notes.push(`${answer.by}：${answer.reason || '同意'}`)
  if (voided) return void row.marks.push({ word: voided, tone: 'wait' })
  if (state === 'waits') row.marks.push({ word: '待复核', tone: 'warn' })
  row.remedies.push(...row.acts.filter(({ key }) => key === 'confirm'))
  row.isOpen = !!misfit || row.remedies.length > 0
  if (!misfit) return
  row.marks.push({ word: '未计入期限', tone: 'bad' })
  row.notes.unshift(`${misfit}。`)
}

const offerMissingDay = (row: CaseRow) => {
  const action = row.acts.find(({ event }) => event === 'enter')
  const fields = action?.fields?.map((field) =>
    field.key === 'reason' ? { ...field, known: '补填日期' } : field,
  )
  if (action) row.remedies.push({ ...action, name: '补填日期', says: '请对照文书填写。', fields })
}

const markReminder = (row: CaseRow, day: string) => {
  const word = `${longDate(day)}提醒${row.is_done ? '，已办结' : ''}`
  row.marks.push({ word, tone: row.is_done ? 'wait' : 'warn' })
  row.remedies.push(...row.acts.filter(({ key }) => key === 'done'))
}

const fromServer = ({ acts, ...line }: Timeline['rows'][number], loan: string): CaseRow => {
  const row = rowOf(line.is_records_check ? { ...line, says: '', papers: [] } : line)
  row.acts = routed(row.kind === 'memo' ? 'memos' : 'days', acts)
  row.links = (row.papers ?? []).map(({ name, href, report_pdf: report }) => ({
    name: report ? '证据核验报告' : name,
    href: report ?? href,
    isDownload: true,
  }))
  if (row.parts) row.notes.push(`其中${row.parts}`)
  if (row.entry) addEntry(row, loan)
  if (!row.on) offerMissingDay(row)
  if (row.due_on) markReminder(row, row.due_on)
  return row
}

/* --- stages ----------------------------------------------------------------------------------- */

/** An item takes along those after it that are about the same money. */
const groupItems = (items: StageItem[]): [StageItem, ...StageItem[]][] => {
  const groups: [StageItem, ...StageItem[]][] = []
  for (const item of items) {
    if (item.is_counted_above && groups.length) groups.at(-1)!.push(item)
    else groups.push([item])
  }
  return groups
}

/** Moves each item to its row, and returns the stage with the items that have none. */
const handOutItems = (stage: CaseStage, rows: CaseRow[], loan: string): CaseStage => {
  // The server has a row for each receipt. Other money is in an earlier total or another suit.
  const uncounted = '不另计入本案收回'
  const items = groupItems(stage.items).flatMap(([item, ...questions]) => {
    const { key, on, amount, says } = item
    let row = rows.find((one) => one.key === key)
    if (!row && stage.key === 'money' && on)
      rows.push((row = rowOf({ key, kind: 'money', on, what: '回款', amount, says, uncounted })))
    if (!row) return [item, ...questions]
    row.acts.unshift(...item.acts)
    row.remedies.push(...item.acts.filter((action) => action.key === 'court_money'))
    row.links.push(...scanLink(loan, '扫描件', item.scan))
    if (row.kind !== 'event' && row.says !== says) row.notes.push(says)
    row.questions.push(...questions)
    row.isOpen ||= questions.some(({ acts }) => acts.some((action) => action.key === 'same'))
    return []
  })
  return { ...stage, items }
}

const needsAttention = ({ tone }: CaseStage) => tone === 'warn' || tone === 'bad'
/** The next step or a deadline offers these. */
const meetsDeadline = ({ key, to }: CaseAction) => key === 'waive' || !!to?.includes('?motion=')

const markStage = (row: CaseRow, stage: CaseStage) => {
  if (stage.is_moot) return
  const isOwn = row.stage === stage.key
  const isOutcome = stage.key === 'judgment' || stage.key === 'agreement'
  const isDeadline = !isOwn && (!!stage.until || stage.acts.some(({ key }) => key === 'waive'))
  if (isOutcome || (needsAttention(stage) && !isDeadline && stage.key !== 'ended'))
    row.marks.push({
      word: stage.state,
      tone: isOutcome && stage.acts.some(({ main }) => main) ? 'warn' : stage.tone,
    })
  if (stage.check_label === '未经比对') row.marks.push({ word: stage.check_label, tone: 'warn' })
  const acts = stage.acts.filter((action) => !meetsDeadline(action))
  const remedy =
    acts.find(({ main }) => main) ?? (needsAttention(stage) && acts.find(({ to }) => to))
  if (remedy && !isDeadline) row.remedies.push(remedy)
  const isExplained = ['judgment', 'appeal', 'enforcement', 'fee'].includes(stage.key)
  if (isExplained && needsAttention(stage) && !remedy && !isDeadline)
    row.warnings.push(...stage.says)
  row.isOpen ||= stage.key === 'hearing' && stage.tone === 'bad'
}

/** A stage that has no event yet stands in the details of the step that it follows. */
const rowForStage = (stage: CaseStage, rows: CaseRow[]): CaseRow => {
  const host = ['appeal', 'enforcement', 'agreement'].includes(stage.key) ? 'judgment' : 'filing'
  const row = rows.find((one) => one.stage === stage.key) ?? rows.find((one) => one.stage === host)
  if (row) return row
  const { key, name, on } = stage
  rows.push(rowOf({ key, kind: 'event', on, what: name, stage: key }))
  return rows.at(-1)!
}

const addStage = (stage: CaseStage, rows: CaseRow[], loan: string) => {
  const row = rowForStage(stage, rows)
  row.stages[row.stage === stage.key ? 'unshift' : 'push'](stage)
  row.acts.push(...actionsAt('row', [stage]).map((action) => nameApart(action, row, stage)))
  row.links.push(...scanLink(loan, '扫描件', stage.scan))
  const isLinked = row.links.some(({ href }) => href === stage.paper)
  if (stage.paper && !isLinked)
    row.links.push({ name: '下载文书', href: stage.paper, isDownload: true })
  markStage(row, stage)
}

/** A decision's row corrects its event too, so the actions on its orders say that they are. */
const nameApart = (action: CaseAction, row: CaseRow, stage: CaseStage): CaseAction => {
  if (stage.key !== 'judgment' || row.stage !== 'judgment') return action
  if (action.key === 'take_back') return { ...action, name: '撤销判项' }
  return action.with?.replaces && !action.main ? { ...action, name: '更正判项' } : action
}

/* --- papers ----------------------------------------------------------------------------------- */

const RESPONSES = { evidence_opinion: '质证意见', jurisdiction_reply: '答辩意见' }
const task = (key: string, name: string, says?: string): CaseAction => ({
  key,
  name,
  says,
  route: 'task',
  done: '已移出待办事项。',
})

const addSubmissions = (rows: CaseRow[], { page, timeline, may }: RowSources) => {
  const of = timeline.defendant_papers
  const own = (of?.papers ?? []).flatMap((submission) => {
    const row = rows.find(({ key }) => key === submission.key)
    return row ? [Object.assign(row, { submission })] : []
  })
  for (const row of own) {
    const { is_late: isLate, response } = row.submission
    row.isOpen ||= of!.is_unread
    if (isLate) row.marks.push({ word: '逾期提交', tone: 'warn' })
    if (!response) continue
    const name = RESPONSES[response.kind]
    const to = `/suits/${page.reference}?motion=${response.kind}`
    if (response.is_given) row.marks.push({ word: `本行已提交${name}`, tone: 'ok' })
    else if (may('suit.draft'))
      row.remedies.push({ key: response.kind, name: `起草${name}`, to, route: 'motions' })
  }
  const [newest] = own
  if (!of || !newest) return
  const tasks: CaseAction[] = []
  if (of.is_unread) {
    newest.marks.push({ word: '待查阅', tone: 'warn' })
    tasks.push(task('party_paper', '标记已查阅'))
  }
  if (of.is_settlement_declined) {
    newest.marks.push({ word: '被告不同意调解方案', tone: 'warn' })
    tasks.push(task('settlement_declined', '不再调解，继续诉讼', '本项移出待办事项。'))
  }
  if (of.is_response_due)
    tasks.push(task('response_due', '不提交书面意见', '改为当庭发表意见。此后仍可起草。'))
  if (may('task.done')) newest.remedies.push(...tasks)
}

const rowOfMotion = (motion: Motion): CaseRow => {
  const on = motion.handed_in_on ?? motion.story[0]?.at.slice(0, 10)
  const isSettled = /^(counter|received|accepted|replaced|dropped)$/.test(motion.state)
  return {
    ...rowOf({ key: motion.reference, kind: 'event', on, what: motion.title }),
    marks: [{ word: motion.label, tone: TONES[motion.state] }],
    motion,
    isOpen: !isSettled || !!motion.fee || motion.defects.length > 0,
  }
}

/** The loan's events and the bank's own steps. They are routine once a court has the suit. */
const rowsOfHistory = ({ page, timeline, edits }: RowSources): CaseRow[] => {
  const isAtCourt = !!timeline.course?.length
  return [
    ...page.history.filter((event) => !event.is_in_course),
    ...edits.map(({ at, name, by }) => ({ at, on: undefined, code: '', what: `修改${name}`, by })),
  ]
    .reverse()
    .sort((a, b) => b.at.localeCompare(a.at))
    .map(({ at, on = at.slice(0, 10), what, by, code }, i) => ({
      ...rowOf({ key: `history-${i}`, kind: 'event', on, what, by }),
      is_routine: isAtCourt && code !== 'suit_handed_over',
    }))
}

/** A row without a day stays above the next one that has a day, and below the one before it. */
const dayBelow = (rows: CaseRow[], at: number): string => {
  const above = rows
    .slice(0, at)
    .filter(({ on }) => on)
    .at(-1)?.on
  const below = rows.slice(at).find(({ on }) => on)?.on ?? ''
  return above && above < below ? above : below
}
const sortNewestFirst = (rows: CaseRow[]): CaseRow[] =>
  rows
    .map((row, i) => ({ row, day: row.on ?? dayBelow(rows, i) }))
    .sort((a, b) => b.day.localeCompare(a.day))
    .map(({ row }) => row)

/** Returns the rows, newest first, and the side column's stages with the items that are no rows. */
export const buildRows = (sources: RowSources): { rows: CaseRow[]; beside: CaseStage[] } => {
  const { id } = sources.page
  const rows = sources.timeline.rows.map((row) => fromServer(row, id))
  const stages = sources.stages.map((stage) => handOutItems(stage, rows, id))
  for (const stage of stages) if (!isBesideTimeline(stage)) addStage(stage, rows, id)
  for (const row of rows)
    row.acts.unshift(...routed('judged', sources.timeline.payment_acts?.[row.key]))
  addSubmissions(rows, sources)
  const all = [...sources.motions.map(rowOfMotion), ...rows, ...rowsOfHistory(sources)]
  return {
    rows: sortNewestFirst(all),
    beside: stages.filter(isBesideTimeline),
  }
}
