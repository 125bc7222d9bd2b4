import type { components } from '../../api/bank'
import type { Tone } from '../../common/StatusBadge.vue'
import { caseStageLabel } from '../../common/case-states'
import { daysBetween } from '../../common/format'
import type { ExportColumn } from '../../common/list-export'

export type Property = components['schemas']['Property']
export type ListedProperty = components['schemas']['ListedProperty']

const SOON_DAYS = 30

type Freeze = NonNullable<Property['freeze']>
export interface ShownFreeze {
  state: string
  tone: Tone
  day: string
}

/** A waiting freeze has no end of its own, so its day only tells when to ask again. */
const describeWaitingFreeze = ({ word, until }: Freeze, today: string): ShownFreeze => ({
  state: `轮候${word}`,
  tone: until && daysBetween(today, until) <= SOON_DAYS ? 'warn' : 'info',
  day: until ? `${until} 前核实` : '',
})

/** How a freeze stands, and the words before its day. */
export const describeFreeze = (freeze: Freeze, today: string): ShownFreeze => {
  const { state, word, until, is_longest: isLongest, lawful_until: lawful } = freeze
  if (state === 'released') return { state: '已解除', tone: 'wait', day: until ?? '' }
  const stated = until ? `${isLongest ? '最长至' : '至'} ${until}` : '到期日不详'
  const day = lawful ? `${stated}，依法最长至 ${lawful}` : stated
  if (state === 'needless') return { state: '待解除', tone: 'warn', day }
  if (freeze.is_waiting) return describeWaitingFreeze(freeze, today)
  if (state === 'lapsed') return { state: '已失效', tone: 'bad', day }
  const left = until ? daysBetween(today, lawful ?? until) : undefined
  if (left === undefined || left > SOON_DAYS)
    return { state: `已${word}`, tone: until && !isLongest && !lawful ? 'ok' : 'info', day }
  if (left < 0) return { state: '可能已失效', tone: 'bad', day }
  return { state: left ? `${left} 天后到期` : '今日到期', tone: 'warn', day }
}

/** What the thing is to the bank, apart from its freeze. */
export const kindOf = ({ security, is_lead: isLead, freeze }: Property): string =>
  security ?? (isLead && !freeze ? '线索' : '')

const FREEZE_STATES = { stands: '保全中', needless: '待解除', lapsed: '已失效', released: '已解除' }
const stateOf = ({ state, is_waiting: isWaiting }: Freeze) =>
  isWaiting && state === 'stands' ? '轮候' : FREEZE_STATES[state]
const lastDayOf = ({ state, until }: Freeze) =>
  state === 'released' ? undefined : (until ?? '不详')
const noteOnLastDay = ({ freeze }: Property) => {
  if (!freeze || freeze.state === 'released') return ''
  if (freeze.is_waiting) return '轮候，须在该日前核实'
  if (freeze.lawful_until) return `超过法定期限，按 ${freeze.lawful_until} 续行`
  return freeze.is_longest ? '未登记，按最长期限计算' : ''
}
const describeOtherFreezes = ({ freeze, freezes = [] }: Property) =>
  freezes
    .filter(({ id, state }) => id !== freeze?.id && state !== 'released')
    .map((other) => `${stateOf(other)} ${lastDayOf(other)}`)
    .join('；')

export const COLUMNS: ExportColumn<ListedProperty>[] = [
  ['借款人', ({ suit }) => suit.borrower],
  ['合同号', ({ suit }) => suit.contract_no],
  ['案号', ({ suit }) => suit.case_number],
  ['财产', ({ thing }) => thing.name],
  ['所有人', ({ thing }) => thing.owners],
  ['类别', ({ thing }) => kindOf(thing)],
  ['保全状态', ({ thing }) => thing.freeze && stateOf(thing.freeze)],
  ['保全到期日', ({ thing }) => thing.freeze && lastDayOf(thing.freeze), 'date'],
  ['到期日说明', ({ thing }) => noteOnLastDay(thing)],
  ['其他保全', ({ thing }) => describeOtherFreezes(thing)],
  ['价值（元）', ({ thing }) => thing.value, 'money'],
  ['处置', ({ thing }) => thing.auction?.step],
  ['处置日期', ({ thing }) => thing.auction?.on, 'date'],
  ['成交价（元）', ({ thing }) => thing.price, 'money'],
  ['已收回（元）', ({ thing }) => thing.cash, 'money'],
  ['抵债金额（元）', ({ thing }) => thing.in_kind, 'money'],
  ['案件状态', ({ progress }) => caseStageLabel(progress)],
  ['法院', ({ suit }) => suit.court],
  ['支行', ({ suit }) => suit.sub_branch],
  ['经办人', ({ officer }) => officer],
]
const UNPRINTED = ['合同号', '成交价（元）', '抵债金额（元）', '案件状态', '法院', '支行']
export const PRINTED_COLUMNS = COLUMNS.filter(([name]) => !UNPRINTED.includes(name))
