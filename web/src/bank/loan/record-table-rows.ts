import type { components } from '../../api/bank'
import { formatYuan } from '../../common/format'

export type LoanRecord = components['schemas']['LoanRecord']
/**
 * A row of the table of a loan's records: one record, or a group of all records of a frequent kind,
 * such as repayments.
 */
export interface RecordTableRow {
  key: string
  date: string
  title: string
  details: string
  recordingDelay: LoanRecord['fixing']
  /** The ID that a print request uses for this row. Empty if the row cannot be selected. */
  printId: string
  record?: LoanRecord
  members?: RecordTableRow[]
}

const MANY: Record<string, (n: number) => string> = {
  'loan.repayment': (n) => `还款 ${n} 笔`,
  'loan.repayment_plan': (n) => `还款计划 ${n} 期`,
  'case.event': (n) => `期限事项 ${n} 条`,
  'case.judgment': (n) => `判项与执行 ${n} 条`,
  'case.exhibit': (n) => `为起诉制作的材料 ${n} 份`,
}

const recordToTableRow = (record: LoanRecord): RecordTableRow => {
  const { id, at, what, says, fixing } = record
  return {
    key: id,
    date: at,
    title: what,
    details: says,
    recordingDelay: fixing,
    printId: fixing ? id : '',
    record,
  }
}

/**
 * Returns the longest recording delay in a group of records, or undefined if any of them is not
 * published yet.
 */
const longestRecordingDelay = (members: RecordTableRow[]): RecordTableRow['recordingDelay'] => {
  const all = members.flatMap(({ recordingDelay }) => recordingDelay ?? [])
  if (all.length < members.length) return undefined
  const last = all.reduce((a, b) => (a.days < 0 || (b.days >= 0 && b.days <= a.days) ? a : b))
  const countsDays = last.days > 0 && last.says.startsWith(String(last.days))
  return countsDays ? { ...last, says: `最长${last.says}` } : last
}

/** Builds the rows of the loan's table, newest first. */
export const buildRecordTableRows = (
  records: LoanRecord[],
  repaid?: { principal: string; interest: string },
): RecordTableRow[] => {
  const all = [...records].reverse().sort((a, b) => b.at.localeCompare(a.at))
  // The printable repayment statement also lists money received through the court. If the loan has
  // no repayment records, the row of judgment records therefore offers that statement.
  const hasRepayment = all.some(({ kind }) => kind === 'loan.repayment')
  const statementKind = hasRepayment ? 'loan.repayment' : 'case.judgment'
  return all.flatMap((record): RecordTableRow[] => {
    const { kind } = record
    const name = MANY[kind]
    if (!name) return [recordToTableRow(record)]
    if (all.find((one) => one.kind === kind) !== record) return []
    const members = all.filter((one) => one.kind === kind).map(recordToTableRow)
    const isRepaid = kind === 'loan.repayment'
    const sums =
      repaid && `本金 ${formatYuan(repaid.principal)} 元，利息 ${formatYuan(repaid.interest)} 元`
    const details = (isRepaid && sums) || ''
    const printId = kind === statementKind ? 'repayments' : ''
    const title = name(members.length)
    return [
      {
        key: kind,
        date: record.at,
        title,
        details,
        recordingDelay: longestRecordingDelay(members),
        printId,
        members,
      },
    ]
  })
}
