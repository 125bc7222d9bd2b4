import type { components } from '../../api/bank'
import type { Tone } from '../../common/StatusBadge.vue'
import { caseStageLabel } from '../../common/case-states'
import { daysBetween } from '../../common/format'
import type { ExportColumn } from '../../common/list-export'

export type Property = components['schemas']['Property']
export type ListedProperty = components['schemas']['ListedProperty']

const SOON_DAYS = 30

/** How a thing's freeze stands, and the words before its day. */
export const describeFreeze = (
  { freeze }: Property,
  today: string,
): { state: string; tone: Tone; day: string } | undefined => {
  if (!freeze) return undefined
  const { state, word, until, is_longest: isLongest } = freeze
  if (state === 'released') return { state: '已解除', tone: 'wait', day: until ?? '' }
  const day = until ? `${isLongest ? '最长至' : '至'} ${until}` : '到期日不详'
  if (state === 'lapsed') return { state: '已失效', tone: 'bad', day }
  if (state === 'needless') return { state: '待解除', tone: 'warn', day }
  const left = until ? daysBetween(today, until) : undefined
  if (left === undefined || left > SOON_DAYS)
    return { state: `已${word}`, tone: until && !isLongest ? 'ok' : 'info', day }
  return { state: left ? `${left} 天后到期` : '今日到期', tone: 'warn', day }
}

/** What the thing is to the bank, apart from its freeze. */
export const kindOf = ({ security, is_lead: isLead, freeze }: Property): string =>
  security ?? (isLead && !freeze ? '线索' : '')

const FREEZE_STATES = { stands: '保全中', needless: '待解除', lapsed: '已失效', released: '已解除' }
const lastDayOf = ({ freeze }: Property) =>
  freeze && freeze.state !== 'released' ? (freeze.until ?? '不详') : undefined

export const COLUMNS: ExportColumn<ListedProperty>[] = [
  ['借款人', ({ suit }) => suit.borrower],
  ['合同号', ({ suit }) => suit.contract_no],
  ['案号', ({ suit }) => suit.case_number],
  ['财产', ({ thing }) => thing.name],
  ['所有人', ({ thing }) => thing.owners],
  ['类别', ({ thing }) => kindOf(thing)],
  ['保全状态', ({ thing }) => thing.freeze && FREEZE_STATES[thing.freeze.state]],
  ['保全到期日', ({ thing }) => lastDayOf(thing), 'date'],
  ['到期日说明', ({ thing }) => (thing.freeze?.is_longest ? '未登记，按最长期限计算' : '')],
  ['价值（元）', ({ thing }) => thing.value, 'money'],
  ['处置', ({ thing }) => thing.auction?.step],
  ['处置日期', ({ thing }) => thing.auction?.on, 'date'],
  ['已收回（元）', ({ thing }) => thing.cash, 'money'],
  ['抵债金额（元）', ({ thing }) => thing.in_kind, 'money'],
  ['案件状态', ({ progress }) => caseStageLabel(progress)],
  ['法院', ({ suit }) => suit.court],
  ['支行', ({ suit }) => suit.sub_branch],
  ['经办人', ({ officer }) => officer],
]
const UNPRINTED = ['合同号', '抵债金额（元）', '案件状态', '法院', '支行']
export const PRINTED_COLUMNS = COLUMNS.filter(([name]) => !UNPRINTED.includes(name))
