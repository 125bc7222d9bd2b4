import type { Tone } from '../../common/StatusBadge.vue'
import { longDate, formatYuan } from '../../common/format'
import type { SuitPageData } from './types'

const dateInBeijing = (timestamp: string): string =>
  timestamp.length <= 10
    ? timestamp
    : new Date(Date.parse(timestamp) + 8 * 3600000).toISOString().slice(0, 10)

/** The last day for which interest is counted. The claim's `cutoff` is the day after it. */
export const lastInterestDay = (page: SuitPageData): string =>
  new Date(Date.parse(`${page.suit?.claim?.cutoff}T00:00:00Z`) - 86400000)
    .toISOString()
    .slice(0, 10)

const bothSums = ({ note, own, ours }: SuitPageData['balances'][number]): string =>
  `借据 ${note}：账面 ${formatYuan(own)}，按合同计算 ${formatYuan(ours)}`

/**
 * Compares the claim's principal with the bank's books, and says how complete the comparison was.
 */
export const compareWithBookedPrincipal = (
  page: SuitPageData,
): { tone: Tone; word: string; notes: string[] } => {
  const { balances } = page
  const starts = page.suit?.notes?.flatMap((note) => note.balance ?? []) ?? []
  if (starts.length)
    return {
      tone: 'wait',
      word: `按 ${[...new Set(starts.map((one) => longDate(one.as_of)))].join('、')}账面余额起诉`,
      notes: [
        '此前的利息以本行账面为准，未经重算',
        ...(starts.every((one) => one.is_complete) ? [] : ['账面未列入的利息，起诉状保留另行主张']),
      ],
    }
  // The booked balance may predate a repayment. A difference from such a balance counts only if the
  // pre-suit check reported it, because that check allows for later repayments.
  const finding = page.findings.find((f) => f.code === 'balance')
  const differing = balances.filter(
    (b) => b.own !== b.ours && !b.is_rounding && (!b.repaid_since || finding),
  )
  const rounded = balances.filter((b) => b.is_rounding).map((b) => `${bothSums(b)}，属舍入尾差`)
  if (differing.length) {
    const decision = finding?.decision
    const notes = differing.map(bothSums)
    if (decision) notes.push(`选定按合同计算：${decision}`)
    return { tone: 'warn', word: '本金与账面不一致', notes }
  }
  if (!balances.length)
    return {
      tone: 'wait',
      word: '无账面余额可供核对',
      notes: ['没有载明余额且可供核对的还款记录'],
    }
  const unbooked = (page.suit?.notes?.length ?? 0) - balances.length
  if (unbooked > 0)
    return {
      tone: 'wait',
      word: `${unbooked} 笔借据无账面余额可供核对`,
      notes: ['其余借据的本金与最后记录的余额相同；利息、罚息、复利未核对', ...rounded],
    }
  // A balance from before the last interest day cannot reveal a later repayment that was never
  // recorded, so the result then names the date of the oldest balance.
  const oldest = balances.map((b) => dateInBeijing(b.at)).sort()[0]!
  const since = balances.reduce((n, b) => n + (b.repaid_since ?? 0), 0)
  if (since || oldest < lastInterestDay(page))
    return {
      tone: 'wait',
      word: `本金仅核对至 ${longDate(oldest)}`,
      notes: [
        '与该日的账面余额相符；此后的余额及利息、罚息、复利未核对',
        ...(since ? [`此后的 ${since} 笔还款未载明余额`] : []),
        ...rounded,
      ],
    }
  return {
    tone: 'ok',
    word: '本金与账面余额一致',
    notes: ['利息、罚息、复利由固证按合同计算，未与账面核对', ...rounded],
  }
}
