import { getDataOrThrow } from '../../common/client'
import { bank } from '../api-client'
import type { AssigneeFilter, TodoItem } from '../menu-counts'

const LISTED_MAX = 100_000

/** Fetches all to-do items that the query selects, one by one instead of joined into rows. */
export const fetchSingleTodos = async (selected: {
  order: 'kind'
  duties: AssigneeFilter
  on?: string
  key?: string
}): Promise<TodoItem[]> => {
  const query = { ...selected, open: 'all', rows: LISTED_MAX, loans: LISTED_MAX }
  const { duties = [] } = await getDataOrThrow(bank.GET('/api/today', { params: { query } }))
  return duties.flatMap((duty) => duty.loans ?? [duty])
}

/** The address of the list of cases that shows exactly the cases of this row. */
export const casesAddress = (row: TodoItem, duties: AssigneeFilter): string =>
  `/suits?${new URLSearchParams({ todo: row.key, duties })}`

/** Where the row's button leads. The row's own cases replace any other view of the list of cases. */
export const actionAddress = (row: TodoItem, duties: AssigneeFilter): string => {
  if (row.code === 'part_review') return '/review/judgments'
  const opensList = !row.to || (row.n > 1 && /^\/suits(\?|$)/.test(row.to))
  return opensList ? casesAddress(row, duties) : row.to!
}
