import type { components } from '../api/court'
import { longDate, formatYuan } from './format'

interface RecordedRepayment {
  key: string
  kind_label: string
  on: string
  amount: string
  channel?: string
  payer?: string
  cause_words?: string
  parts?: unknown[]
}

/** Every recorded repayment that the complaint or the recalculation does not count. */
export const listRecordedRepayments = (
  records: components['schemas']['FilingApiRecords'],
): RecordedRepayment[] => [...records.repayments, ...(records.uncounted ?? [])]

export const describeRecordedRepayment = (r: RecordedRepayment): string => {
  const source = [
    r.channel,
    r.payer && `还款人：${r.payer}`,
    r.parts && `按借据分 ${r.parts.length} 笔入账`,
  ]
    .filter(Boolean)
    .join('，')
  const amount = `${formatYuan(r.amount)} 元${source && `（${source}）`}`
  return `${r.kind_label}：${[longDate(r.on), amount, r.cause_words].filter(Boolean).join('，')}`
}
