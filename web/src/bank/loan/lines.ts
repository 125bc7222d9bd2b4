import type { components } from '../../api/bank'
import { formatYuan } from '../../common/format'

export type LoanRecord = components['schemas']['LoanRecord']
/** A row of the loan's table: one record, or a group of all the records of a frequent kind. */
export interface RecordTableRow {
  key: string
  at: string
  what: string
  says: string
  fixing: LoanRecord['fixing']
  /** The ID that a print request uses for this row. Empty if the row cannot be selected. */
  tick: string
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

const lineOf = (record: LoanRecord): RecordTableRow => {
  const { id, at, what, says, fixing } = record
  return { key: id, at, what, says, fixing, tick: fixing ? id : '', record }
}

/** A group's recording status: that of its slowest member, or undefined if any is unpublished. */
const slowest = (members: RecordTableRow[]): RecordTableRow['fixing'] => {
  const all = members.flatMap(({ fixing }) => fixing ?? [])
  if (all.length < members.length) return undefined
  const last = all.reduce((a, b) => (a.days < 0 || (b.days >= 0 && b.days <= a.days) ? a : b))
  const countsDays = last.days > 0 && last.says.startsWith(String(last.days))
  return countsDays ? { ...last, says: `最长${last.says}` } : last
}

/** Builds the rows of the loan's table, newest first. */
export const linesOf = (
  records: LoanRecord[],
  repaid?: { principal: string; interest: string },
): RecordTableRow[] => {
  const all = [...records].reverse().sort((a, b) => b.at.localeCompare(a.at))
  // The repayment statement also lists money received through the court, so a loan without
  // repayment records gets the statement through its judgment record.
  const hasRepayment = all.some(({ kind }) => kind === 'loan.repayment')
  const statementKind = hasRepayment ? 'loan.repayment' : 'case.judgment'
  return all.flatMap((record): RecordTableRow[] => {
    const { kind } = record
    const name = MANY[kind]
    if (!name) return [lineOf(record)]
    if (all.find((one) => one.kind === kind) !== record) return []
    const members = all.filter((one) => one.kind === kind).map(lineOf)
    const isRepaid = kind === 'loan.repayment'
    const sums =
      repaid && `本金 ${formatYuan(repaid.principal)} 元，利息 ${formatYuan(repaid.interest)} 元`
    const says = (isRepaid && sums) || ''
    const tick = kind === statementKind ? 'repayments' : ''
    const what = name(members.length)
    return [{ key: kind, at: record.at, what, says, fixing: slowest(members), tick, members }]
  })
}
