import { isRecordedLate } from '../common/recording-time'
import { longDate } from '../common/format'
import type { Schemas } from './client'

/** Formats a date and time in Beijing time, wherever the phone is. */
export const formatBeijingDateTime = (iso: string): string => {
  const local = new Date(Date.parse(iso) + 8 * 3600_000).toISOString()
  return `${longDate(local)} ${local.slice(11, 16)}`
}

/** Whether the court has verified the evidence file and found that it matches its recorded hash. */
export const isEvidenceVerified = (check: Pick<Schemas['Evidence'], 'result'>): boolean =>
  check.result === 'matches' || check.result === 'late'

export const evidenceSummary = (list: Schemas['Evidence'][]): string => {
  const late = list.filter(
    (item) => isEvidenceVerified(item) && isRecordedLate(item.fixing ?? {}),
  ).length
  const open = list.filter((item) => !isEvidenceVerified(item)).length
  const parts = [
    `${list.length} 份证据`,
    late && `${late} 份存证较晚`,
    open && `${open} 份没有核验通过`,
  ]
  return parts.filter(Boolean).join('，')
}

/** Principal that was repaid during the suit may still bear interest up to that day. */
export const awardsNothing = (orders: Schemas['OperativeView']): boolean =>
  !Number(orders.total) && !orders.later_interest
export const ordersNoPayment = (orders: Schemas['OperativeView']): boolean =>
  orders.liable[0]?.part === 'none' || awardsNothing(orders)

/** The result of the court's check of the bank's records, in one plain sentence. */
export const describeRecords = (records: NonNullable<Schemas['ServedSuit']['records']>): string => {
  const day = records.as_of ? ` ${longDate(records.as_of)}` : '银行交记录那天'
  if (records.result !== 'whole')
    return {
      none: '银行没有交全部记录，法院查不出有没有漏算还款。',
      contradicted: '银行的记录前后对不上，可能漏算了还款。',
      gap: '银行交的记录中间有缺少，可能漏算了还款。',
      withheld: '有的记录银行没有给法院看内容，可能漏算了还款。',
      stale: `银行没有交最近的记录，${day}以后的还款法院查不出来。`,
    }[records.result]
  if (records.books_on)
    return `银行按 ${longDate(records.books_on)}账上的余额起诉。这天和以前的还款、利息，法院没有核对。`
  if (records.uncovered.length) return '有一段时间银行没有记录，法院查不出那时有没有漏掉还款。'
  if (records.repayments.length || records.uncounted?.some((one) => one.needs_ruling))
    return '银行的记录里，有起诉状没有算上的还款。'
  if (records.is_mismatch || records.overclaimed || !records.is_green)
    return '银行的记录或者算出的金额有疑问，要由法官查明。'
  return `到${day}为止，银行交的记录中间没有缺少。`
}

export const submissionStatusText = (paper: Schemas['Paper']): string => {
  if (paper.kind === 'address') return '只给法院看'
  if (paper.ruling) return paper.ruling === 'granted' ? '法官已准许' : '法官没有准许'
  if (paper.kind === 'appeal' && !paper.sent_at) return '等法官决定'
  if (paper.response) return '银行已提出意见'
  if (paper.is_shared) return '已转给银行和其他被告'
  return paper.sent_at ? '已转给银行' : '还没有转给银行'
}

/**
 * The home page's heading for each case stage in which the defendant can no longer file a defence.
 */
export const OUTCOME_HEADINGS: Partial<Record<Schemas['ServedSuit']['stage'], string>> = {
  judged: '法院已经判决，判决书还没有送达给您',
  may_appeal: '法院已经判决',
  past_appeal: '法院已经判决，您已不能上诉',
  appealed: '有人上诉，案件等待二审',
  appeal_decided: '二审已经有结果',
  mediated: '案件已经调解结案',
  in_force: '法院的文书已经生效',
  enforced: '法院正在强制执行',
  enforcement_ended: '这次强制执行已经结束',
  concluded: '法院已经结案',
  withdrawn: '银行撤诉了，法院已经准许',
  deemed_withdrawn: '法院按银行撤诉处理',
  dropped: '银行撤回了对您的起诉',
  dismissed: '法院作出了裁定，裁定书还没有送达给您',
}

/**
 * Returns the file name for downloading a submitted document. If the document is a certificate of
 * one of the bank's records, the name says so and ends in .gzcert.
 */
export const submissionFileName = (paper: { label: string; is_certificate?: boolean }): string =>
  paper.is_certificate ? `${paper.label}（银行记录的证书）.gzcert` : paper.label
