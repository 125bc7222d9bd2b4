import { computed, watch } from 'vue'
import type { components } from '../../api/bank'
import { getDataOrThrow } from '../../common/client'
import type { ExportColumn } from '../../common/list-export'
import { useLoad } from '../../common/use-load'
import { bank } from '../api-client'
import type { SuitListRow as Row } from './rows'
import { normalise } from './views'

type Memo = components['schemas']['Memo']
type Sum = 'claimed' | 'recovered_before' | 'recovered_in_all'

/** A cell of Excel holds 32,767 characters. */
const CELL_MAX = 32_000
const exportedText = (memos: Memo[]) => {
  const text = memos
    .map(({ on, by, label, text }) => `${on} ${label ? `导入的${label}` : by}：${text}`)
    .join('\n')
  return text.length > CELL_MAX
    ? `${[...text].slice(0, CELL_MAX / 2).join('')}…（其余见案件页面）`
    : text
}

const filedSum = ({ suit }: Row) => (suit?.filed || suit?.is_at_counter ? suit.total : undefined)

/** The memos and totals of the listed cases. Only a search or an export loads them. */
export const useListedMemos = (isSearching: () => boolean) => {
  let isWanted = isSearching()
  const { data, error, isLoading, reload } = useLoad(async () =>
    isWanted ? getDataOrThrow(bank.GET('/api/memos')) : undefined,
  )
  const load = () => {
    isWanted = true
    return reload()
  }
  watch(isSearching, (now) => now && !isWanted && load())
  const byKey = computed(
    () =>
      new Map(
        data.value?.loans.flatMap(({ keys, memos }) => {
          const searchText = normalise(memos.map(({ text }) => text).join('，'))
          return keys.map((key) => [key, { memos, searchText }] as const)
        }),
      ),
  )
  const totalsOf = (row: Row) => data.value?.totals[row.key]
  const statedSum = (row: Row, sum: Sum) =>
    totalsOf(row)?.is_entered ? (totalsOf(row)?.[sum] ?? '不详') : undefined
  const columns: ExportColumn<Row>[] = [
    ['起诉金额（元）', (row) => statedSum(row, 'claimed') ?? filedSum(row), 'money'],
    ['此前已收回（元）', (row) => statedSum(row, 'recovered_before'), 'money'],
    ['此前已收回的截至日', (row) => totalsOf(row)?.recovered_until, 'date'],
    ['含此前的累计收回（元）', (row) => statedSum(row, 'recovered_in_all'), 'money'],
    ['核销日', (row) => totalsOf(row)?.written_off_on, 'date'],
    ['备注', (row) => exportedText(byKey.value.get(row.key)?.memos ?? [])],
  ]
  return {
    columns,
    error,
    isLoading,
    load,
    searchTextOf: (row: Row) => byKey.value.get(row.key)?.searchText ?? '',
    /** Returns the rows once `columns` has fresh values for them. */
    prepareExport: async (rows: Row[]) => {
      await load()
      if (error.value) throw new Error(error.value)
      return rows
    },
  }
}
