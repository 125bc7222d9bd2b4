import type { components } from '../../api/bank'
import { monthDay } from '../../common/format'
import type { Tone } from '../../common/StatusBadge.vue'

export type ImportBatch = components['schemas']['Batch']
export type ImportBatchDetail = components['schemas']['BatchDetail']
export type RowValidationError = components['schemas']['RefusedRow']['defects'][number]

export const formatCount = (n: number): string => n.toLocaleString('en-US')
/** The number of rows not recorded: invalid ones, and those recorded before with other content. */
export const unrecordedRowCount = (b: ImportBatch): number => b.refused + b.conflicts
export const isBatchInProgress = (b: ImportBatch): boolean =>
  b.state === 'waiting' || b.state === 'running'

/** Formats an ISO timestamp as month, day and time, such as 12月21日 08:05. */
export const formatMonthDayTime = (iso: string): string => `${monthDay(iso)} ${iso.slice(11, 16)}`

export const batchSubmitterLabel = (b: ImportBatch): string =>
  ({ page: b.person, command: '命令提交', inbox: '收件目录', unknown: '—' })[b.door]

/** The batch's outcome, as the page's heading. */
export const batchOutcomeHeading = (b: ImportBatch): string => {
  const not = unrecordedRowCount(b)
  if (b.state === 'waiting') return '已上传，排队中'
  if (b.state === 'running')
    return `正在读取：已读 ${formatCount(b.rows)} 行，共约 ${formatCount(Math.max(b.lines, b.rows))} 行`
  if (b.state === 'unreadable') return '文件无法读取，未接收任何数据'
  if (b.state === 'broken_off') return `读取中断，已接收 ${formatCount(b.accepted)} 行`
  if (not > 0) return `已接收 ${formatCount(b.accepted)} 行，${formatCount(not)} 行未接收`
  if (b.rows === 0) return '文件无数据行'
  if (b.accepted === 0) return `${formatCount(b.repeated)} 行此前均已接收，无新增`
  return `${formatCount(b.accepted)} 行全部接收`
}

/** The batch's status badge. `wasResubmitted` means that its rejected rows were resubmitted. */
export const batchStatusBadge = (
  b: ImportBatch,
  wasResubmitted: boolean,
): { tone: Tone; word: string } => {
  if (b.state === 'waiting') return { tone: 'wait', word: '排队中' }
  if (b.state === 'running') return { tone: 'info', word: '读取中' }
  if (b.state === 'unreadable') return { tone: 'bad', word: '无法读取' }
  if (b.state === 'broken_off') return { tone: 'warn', word: '已中断' }
  const not = unrecordedRowCount(b)
  if (wasResubmitted) return { tone: 'wait', word: `${formatCount(not)} 行已修改重交` }
  if (b.rows === 0) return { tone: 'wait', word: '无数据行' }
  return not > 0
    ? { tone: 'warn', word: `${formatCount(not)} 行未接收` }
    : { tone: 'ok', word: '已接收' }
}

/**
 * Splits a validation message into the problem and the remedy. The remedy is the clause that starts
 * with 请 (please).
 */
export const splitIntoProblemAndFix = ({
  code,
  says,
}: RowValidationError): { problem: string; fix: string } => {
  if (code === 'file_missing')
    return { problem: '未找到原件', fix: '请同时选择原件和这些行后重新上传' }
  const at = says.search(/[，：；。]请/)
  return at < 0
    ? { problem: says, fix: '' }
    : { problem: says.slice(0, at), fix: says.slice(at + 1) }
}
