import type { Tone } from '../../common/StatusBadge.vue'
import type { Item, Preview, ZeroMeaning } from './types'

export type Balance = NonNullable<Item['balances']>[number]
type Look = Exclude<Balance['verdict'], 'routine'> | NonNullable<Balance['doubt']> | 'lacking'

/** Why the month's reconciliation lists a row, in the order in which it does. */
export const LOOKS: Record<Look, { name: string; tone: Tone; says?: string }> = {
  zero: { name: '余额为零', tone: 'warn' },
  cured: { name: '已无逾期', tone: 'warn' },
  fell: { name: '余额减少', tone: 'warn', says: '减少额多于已知回款' },
  rose: { name: '本金增加', tone: 'warn', says: '按更正处理' },
  lags: { name: '未见回款', tone: 'warn', says: '账面未见全部回款，欠款仍从上次余额续算' },
  booked_out: {
    name: '核销或转让',
    tone: 'info',
    says: '本次余额不采用，欠款照常续算；登记有误的，请在贷款详情页更正',
  },
  void_payment: { name: '回款已冲正', tone: 'info', says: '本次余额含其后冲正的还款，不予采用' },
  lacking: { name: '本表缺少', tone: 'warn', says: '请核实是否已结清，欠款照常续算' },
  doubled: { name: '欠款倍增', tone: 'warn', says: '请核对金额和单位' },
  blank_interest: { name: '欠息未填', tone: 'warn', says: '利息从上次余额续算；已还清的请填 0' },
  not_fallen: { name: '有回款未减少', tone: 'info', says: '请核对账面是否已计入该笔回款' },
  confirmed: { name: '已核定', tone: 'info' },
  first: { name: '新增', tone: 'info' },
}
const ORDER = Object.keys(LOOKS) as Look[]

export const ZERO_MEANINGS: Record<ZeroMeaning, string> = {
  repaid: '已还清',
  written_off: '已核销',
  sold: '已转让',
}

/** Returns the gravest reason to look at the item, if it has one. */
export const lookOf = (item: Item): Look | undefined =>
  ORDER.find((look) =>
    item.balances?.some((one) => one.needs_look && (one.doubt ?? one.verdict) === look),
  )
export const rankOfLook = (item: Item): number => ORDER.indexOf(lookOf(item) ?? 'first')

/** The month's three figures show a new balance, so its line among the changes would repeat them. */
export const repeatsBalance = (item: Item, change: Item['changes'][number]): boolean =>
  !change.before && !!item.balances?.some(({ now }) => change.label.endsWith(`${now.on} 的余额`))

/** A later file is one that has a balance to compare, or lacks a loan. */
export const isLaterFile = ({ items, lacking, routine }: Preview): boolean =>
  !!lacking?.length ||
  !!routine?.n ||
  items.some((item) => item.asks_zero || item.balances?.some((b) => b.last))

export const countsOfMonth = ({
  items,
  lacking,
  routine,
}: Preview): { name: string; n: number }[] => {
  const looks = items.map(lookOf)
  const count = (look: Look) =>
    look === 'lacking' ? (lacking?.length ?? 0) : looks.filter((one) => one === look).length
  return [
    ...ORDER.map((look) => ({ name: LOOKS[look].name, n: count(look) })),
    { name: '照常', n: routine?.n ?? 0 },
  ].filter(({ n }) => n > 0)
}
