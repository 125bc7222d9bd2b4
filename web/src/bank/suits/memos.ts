import { computed, nextTick, shallowRef, watch } from 'vue'
import type { components } from '../../api/bank'
import { getDataOrThrow } from '../../common/client'
import type { ExportColumn, ShowProgress } from '../../common/list-export'
import { useLoad } from '../../common/use-load'
import { bank } from '../api-client'
import type { SuitListRow as Row } from './rows'
import { normalise } from './views'

type Memo = components['schemas']['Memo']
type Listed = components['schemas']['ListedMemos']
type Cases = Record<string, Record<string, string>>
type Sum = 'claimed' | 'recovered_before' | 'recovered_in_all'

/** A cell of Excel holds 32,767 characters. */
const CELL_MAX = 32_000
const cutToCell = (text: string) =>
  text.length > CELL_MAX ? `${[...text].slice(0, CELL_MAX / 2).join('')}…（其余见案件页面）` : text
const exportedText = (memos: Memo[]) =>
  cutToCell(
    memos
      .map(
        ({ on, by, text, due_on: due, is_done: isDone }) =>
          `${on} ${by}：${text}${due && !isDone ? `（${due} 提醒）` : ''}`,
      )
      .join('\n'),
  )

/** The template's columns, with which an imported case can be edited and imported again. */
const CASE_HEADINGS = {
  text: '执行案号 保证人 保证方式 结案方式 二审结果 执行结果 查封财产 财产种类 查封日 查封到期日 所有人 轮候 年利率 复利年利率 此后的加倍利息',
  date: '起诉日 立案日 裁判日 二审裁判日 生效日 履行期限届满日 申请执行日 执行立案日 执行结束日 余额基准日',
  money: '本金 利息 罚息复利 加倍利息 诉讼费 违约金 其他费用',
}
const CASES_PER_REQUEST = 50
const readCases = async (rows: Row[], showProgress: ShowProgress) => {
  const references = rows.map(({ key }) => key).filter((key) => key.startsWith('台账'))
  const all: Cases = {}
  for (let done = 0; done < references.length; done += CASES_PER_REQUEST) {
    showProgress(done, references.length)
    const query = { cases: references.slice(done, done + CASES_PER_REQUEST).join(',') }
    Object.assign(all, (await getDataOrThrow(bank.GET('/api/memos', { params: { query } }))).cases)
  }
  return all
}

/** A sheet has 256 columns, so the rarest of the bank's own headings share one. */
const OWN_COLUMNS_MAX = 150
const splitLabels = (all: string[]) => {
  const counts = new Map<string, number>()
  for (const label of all) counts.set(label, (counts.get(label) ?? 0) + 1)
  const byUse = [...counts.keys()].sort((a, b) => counts.get(b)! - counts.get(a)!)
  const rare = new Set(byUse.slice(OWN_COLUMNS_MAX))
  return { labels: [...counts.keys()].filter((label) => !rare.has(label)), rare }
}

const filedSum = ({ suit }: Row) => (suit?.filed || suit?.is_at_counter ? suit.total : undefined)

const byListKey = <Loan extends { keys: string[] }, T>(
  listed: { loans: Loan[] } | undefined,
  valueOf: (loan: Loan) => T,
) =>
  new Map(
    listed?.loans.flatMap((loan) => {
      const value = valueOf(loan)
      return loan.keys.map((key) => [key, value] as const)
    }),
  )

/** The memos and totals of the listed cases. Only a search or an export loads them. */
export const useListedMemos = (isSearching: () => boolean) => {
  let isWanted = isSearching()
  const { data, error, isLoading, reload } = useLoad(async () =>
    isWanted ? getDataOrThrow(bank.GET('/api/memos/texts')) : undefined,
  )
  const load = () => {
    isWanted = true
    return reload()
  }
  watch(isSearching, (now) => now && !isWanted && load())
  const searchTexts = computed(() => byListKey(data.value, ({ text }) => normalise(text)))
  /** An export loads the memos for itself, with personal numbers masked. */
  const masked = shallowRef<Listed>()
  const maskedMemos = computed(() => byListKey(masked.value, ({ memos }) => memos))
  const totalsOf = (row: Row) => masked.value?.totals[row.key]
  const statedSum = (row: Row, sum: Sum) =>
    totalsOf(row)?.is_entered ? (totalsOf(row)?.[sum] ?? '不详') : undefined
  const memosOf = (row: Row) => maskedMemos.value.get(row.key) ?? []
  const labelled = (label: string) => (row: Row) =>
    memosOf(row).find((memo) => memo.label === label)?.text
  const exported = shallowRef({ ...splitLabels([]), cases: {} as Cases })
  const rareValues = (row: Row) =>
    cutToCell(
      memosOf(row)
        .filter(({ label }) => exported.value.rare.has(label ?? ''))
        .map(({ label, text }) => `${label}：${text}`)
        .join('\n'),
    )
  const caseColumns = (['date', 'money', 'text'] as const).flatMap((type) =>
    CASE_HEADINGS[type]
      .split(' ')
      .map((name): ExportColumn<Row> => [
        name,
        (row) => exported.value.cases[row.key]?.[name],
        type,
      ]),
  )
  const columns: ExportColumn<Row>[] = [
    ['起诉金额（元）', (row) => statedSum(row, 'claimed') ?? filedSum(row), 'money'],
    ['此前已收回（元）', (row) => statedSum(row, 'recovered_before'), 'money'],
    ['此前已收回的截至日', (row) => totalsOf(row)?.recovered_until, 'date'],
    ['含此前的累计收回（元）', (row) => statedSum(row, 'recovered_in_all'), 'money'],
    ['核销日', (row) => totalsOf(row)?.written_off_on, 'date'],
    ['人工备注', (row) => exportedText(memosOf(row).filter(({ label }) => !label))],
    ['备注', labelled('备注')],
  ]
  return {
    /** Appends the memos and totals to the list's own columns, and what an import needs. */
    addColumns: (own: ExportColumn<Row>[]): ExportColumn<Row>[] => [
      ...own,
      ...columns,
      ...(Object.keys(exported.value.cases).length ? caseColumns : []).filter(
        ([name]) => !own.some(([ownName]) => ownName === name),
      ),
      ...exported.value.labels.map((label): ExportColumn<Row> => [
        `导入的${label}`,
        labelled(label),
      ]),
      ...(exported.value.rare.size ? [['其余导入项', rareValues] as ExportColumn<Row>] : []),
    ],
    error,
    isLoading,
    load,
    searchTextOf: (row: Row) => searchTexts.value.get(row.key) ?? '',
    /** Returns the rows once the columns have fresh values for them. */
    prepareExport: async (rows: Row[], showProgress: ShowProgress) => {
      showProgress(0, rows.length)
      masked.value = await getDataOrThrow(bank.GET('/api/memos'))
      const labels = rows.flatMap(memosOf).flatMap(({ label }) => label ?? [])
      exported.value = {
        ...splitLabels(labels.filter((label) => label !== '备注')),
        cases: await readCases(rows, showProgress),
      }
      await nextTick()
      return rows
    },
  }
}
