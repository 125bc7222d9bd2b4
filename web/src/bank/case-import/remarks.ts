import type { Tone } from '../../common/StatusBadge.vue'
import type { Item, Preview } from './types'

/** In the order in which the preview lists them. */
export const VERDICTS: Record<Item['verdict'], { name: string; tone: Tone }> = {
  wrong: { name: '有误', tone: 'bad' },
  conflict: { name: '冲突', tone: 'warn' },
  changed: { name: '有变更', tone: 'info' },
  new: { name: '新增', tone: 'info' },
  equal: { name: '无变化', tone: 'wait' },
}

/** A sentence about an item. Only `place` differs between items that have the same cause. */
export interface Remark {
  text: string
  /** The cause in a few words, without its remedy. */
  name: string
  place?: string
  look: 'urgent' | 'soon' | 'soft'
}
const nameOf = (text: string) => text.split(/[：。]/)[0]!
export const remarksOf = (item: Item): Remark[] => [
  ...item.faults.map(({ sheet, cell, column, cause }): Remark => ({
    text: column ? `${column}：${cause}` : cause,
    name: column ? `${column}：${nameOf(cause)}` : nameOf(cause),
    place: sheet && sheet !== item.sheet ? `${sheet} ${cell}` : cell,
    look: 'urgent',
  })),
  ...item.stops.map((text): Remark => ({ text, name: nameOf(text), look: 'soon' })),
  ...item.notices.map((text): Remark => ({ text, name: nameOf(text), look: 'soft' })),
]

const COMMON_FROM = 3
const COMMON_MAX = 20
const LOOKS = ['urgent', 'soon', 'soft']
/** `n` also counts the routine items, which are not among `items`. */
type CommonRemark = Remark & { items: Set<Item>; n: number }
/** The sentences that many items share, the gravest first. The preview says each of them once. */
export const commonRemarks = ({ items, routine }: Preview): CommonRemark[] => {
  const byText = new Map<string, CommonRemark>()
  for (const { text, is_stop: isStop, n } of routine?.remarks ?? [])
    byText.set(text, {
      text,
      name: nameOf(text),
      look: isStop ? 'soon' : 'soft',
      items: new Set(),
      n,
    })
  for (const item of items)
    for (const { text, name, look } of remarksOf(item)) {
      if (!byText.has(text)) byText.set(text, { text, name, look, items: new Set(), n: 0 })
      const common = byText.get(text)!
      if (!common.items.has(item)) common.n++
      common.items.add(item)
    }
  return [...byText.values()]
    .filter(({ n }) => n >= COMMON_FROM)
    .sort((a, b) => LOOKS.indexOf(a.look) - LOOKS.indexOf(b.look) || b.n - a.n)
    .slice(0, COMMON_MAX)
}
