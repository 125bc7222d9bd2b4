import type { components } from '../../api/bank'
import type { ExportColumn } from '../../common/list-export'

type ApiSchemas = components['schemas']
type AccountListItem = ApiSchemas['ProcessItem']
/** One staff member's account, as a row of the staff table. */
export type StaffMember = AccountListItem & {
  group: string
  staff: NonNullable<AccountListItem['staff']>
}

export const listStaffMembers = (page?: ApiSchemas['Process']): StaffMember[] =>
  page?.groups.flatMap(({ name, items }) =>
    items.map((item) => ({ ...item, group: name, staff: item.staff! })),
  ) ?? []

export interface StaffFilter {
  group: string
  text: string
  role: string
  unit: string
  state: string
}
export const NO_FILTER: StaffFilter = { group: '', text: '', role: '', unit: '', state: '' }
/**
 * The option of the status filter that finds staff whose organisational unit appears in no contract
 * or setting.
 */
export const UNKNOWN_UNIT = '机构待核对'

export const matchesStaffFilter = (
  person: StaffMember,
  { group, text, role, unit, state }: StaffFilter,
): boolean =>
  (!group || person.group === group) &&
  (!role || person.staff.role === role) &&
  (!unit || person.staff.unit === unit) &&
  (!state || (state === UNKNOWN_UNIT ? !!person.staff.unit_warning : person.state === state)) &&
  [person.title, person.number, person.key, person.says]
    .join(' ')
    .toLowerCase()
    .includes(text.trim().toLowerCase())

const STATE: ExportColumn<StaffMember> = ['状态', (one) => one.state]
/** The columns whose headers match a staff import file, so that an export can be imported again. */
const IMPORT_COLUMNS: ExportColumn<StaffMember>[] = [
  ['工号', (one) => one.staff.number],
  ['姓名', (one) => one.title],
  ['登录名', (one) => one.key],
  ['角色', (one) => one.staff.role],
  ['机构', (one) => one.staff.unit],
  ['最近登录', (one) => one.staff.used_on, 'date'],
  ['培训有效期', (one) => one.staff.trained_until, 'date'],
]
export const PRINTED_COLUMNS = [...IMPORT_COLUMNS, STATE]
/**
 * The columns of the exported staff list. The first eight keep their order, because earlier
 * releases exported them so.
 */
export const EXPORTED_COLUMNS: ExportColumn<StaffMember>[] = [
  ['分组', (one) => one.group],
  ['名称', (one) => one.title],
  ['编号', (one) => one.number],
  STATE,
  ['说明', (one) => one.says],
  ['截止日期', (one) => one.due, 'date'],
  ['备注', (one) => one.staff.unit_warning],
  ['处理人', (one) => one.who],
  ...IMPORT_COLUMNS,
]
