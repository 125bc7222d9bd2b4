import type { components } from '../../api/bank'
import type { ExportColumn } from '../../common/list-export'

type Schemas = components['schemas']
type Item = Schemas['ProcessItem']
/** A row of the staff register. */
export type Person = Item & { group: string; staff: NonNullable<Item['staff']> }

export const peopleOf = (page?: Schemas['Process']): Person[] =>
  page?.groups.flatMap(({ name, items }) =>
    items.map((item) => ({ ...item, group: name, staff: item.staff! })),
  ) ?? []

export interface Filter {
  group: string
  text: string
  role: string
  unit: string
  state: string
}
export const NO_FILTER: Filter = { group: '', text: '', role: '', unit: '', state: '' }
/** The choice of the state filter for people whose unit no contract or setting names. */
export const UNKNOWN_UNIT = '机构待核对'

export const matches = (one: Person, { group, text, role, unit, state }: Filter): boolean =>
  (!group || one.group === group) &&
  (!role || one.staff.role === role) &&
  (!unit || one.staff.unit === unit) &&
  (!state || (state === UNKNOWN_UNIT ? !!one.staff.unit_warning : one.state === state)) &&
  [one.title, one.number, one.key, one.says]
    .join(' ')
    .toLowerCase()
    .includes(text.trim().toLowerCase())

const STATE: ExportColumn<Person> = ['状态', (one) => one.state]
/** The columns whose headers match a staff import file, so that an export can be imported again. */
const OWN: ExportColumn<Person>[] = [
  ['工号', (one) => one.staff.number],
  ['姓名', (one) => one.title],
  ['登录名', (one) => one.key],
  ['角色', (one) => one.staff.role],
  ['机构', (one) => one.staff.unit],
  ['最近登录', (one) => one.staff.used_on, 'date'],
  ['培训有效期', (one) => one.staff.trained_until, 'date'],
]
export const PRINTED = [...OWN, STATE]
/**
 * The columns of the exported staff list. The first eight keep their order, because earlier
 * releases exported them so.
 */
export const EXPORTED: ExportColumn<Person>[] = [
  ['分组', (one) => one.group],
  ['名称', (one) => one.title],
  ['编号', (one) => one.number],
  STATE,
  ['说明', (one) => one.says],
  ['截止日期', (one) => one.due, 'date'],
  ['备注', (one) => one.staff.unit_warning],
  ['处理人', (one) => one.who],
  ...OWN,
]
