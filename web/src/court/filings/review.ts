import { computed, ref, type Ref } from 'vue'
import type { components } from '../../api/court'
import type { ClickedDocumentFact } from '../../common/court-document'
import { nameOf } from './queue'

type Schemas = components['schemas']
export type FilingReviewData = Schemas['Review']
export type ReviewRemark = Schemas['Point']
export type Check = Schemas['Check']
export type Exhibit = Schemas['Exhibit']

export const defendantsOf = (filing?: FilingReviewData): string =>
  nameOf((filing?.points ?? []).filter((p) => p.role === 'defendant').map((p) => p.value))

const numberAt = (at = '') => Number(/^\/evidence\/(\d+)$/.exec(at)?.[1] ?? 0)
/**
 * Shortens a pointer into a party's data to that party, so that all its fields count as related.
 */
const ownerOf = (at: string) => /^\/participants\/\d+/.exec(at)?.[0] ?? at

interface PaneSelection {
  /**
   * The selected place in the filing, as space-separated JSON pointers like a figure's `sources`.
   */
  sources: string
  evidence: number[]
  /** Rows of the complaint, by their first cell. */
  rows: string[]
}

/**
 * Links the review's three panes. Selecting an item in one highlights related items in the others.
 */
export const useLinkedPanes = (filing: Ref<FilingReviewData | undefined>) => {
  const nothing: PaneSelection = { sources: '', evidence: [], rows: [] }
  const chosen = ref<PaneSelection>(nothing)
  const rows = computed(() => filing.value?.complaint?.rows ?? [])
  const provenBy = (n: number) => rows.value.filter((r) => r.evidence.includes(n))

  const chooseItem = (n: number) =>
    (chosen.value = { sources: '', evidence: [n], rows: provenBy(n).map((r) => r.cells[0]!) })
  const choosePlace = (at: string) => {
    const row = rows.value.find((r) => r.marks.some((m) => m.sources.split(' ').includes(at)))
    const mark = row?.marks.find((m) => m.sources.split(' ').includes(at))
    chosen.value = { sources: mark?.sources ?? at, evidence: row?.evidence ?? [], rows: [] }
  }
  const pickCheck = ({ at, evidence }: Pick<Check, 'at' | 'evidence'>) => {
    if (numberAt(at)) return chooseItem(numberAt(at))
    choosePlace(at)
    if (evidence) chosen.value = { ...chosen.value, evidence: [evidence] }
  }

  const litChecks = computed(() => {
    const { sources, rows: keys } = chosen.value
    const places = sources
      ? sources.split(' ')
      : rows.value.filter((r) => keys.includes(r.cells[0]!)).flatMap((r) => r.sources)
    const owners = new Set(places.map(ownerOf))
    return new Set(filing.value?.checks.filter((c) => owners.has(ownerOf(c.at))))
  })
  const litItems = computed(
    () => new Set(filing.value?.evidence.filter((e) => chosen.value.evidence.includes(e.number))),
  )
  return {
    chosen,
    litChecks,
    litItems,
    pickCheck,
    pickFigure: (f: ClickedDocumentFact) =>
      (chosen.value = { sources: f.sources, evidence: f.evidence, rows: [] }),
    pickItem: (e: Exhibit) => chooseItem(e.number),
    /** Selects the filing's worst problem, if it has any. */
    begin: () => {
      const worst = pointsToCheck(filing.value)[0]
      if (worst) pickCheck(filing.value?.checks.find((c) => c.at === worst.at) ?? worst)
      else chosen.value = nothing
    },
  }
}

/** Returns the filing's points that need attention, the worst first. */
export const pointsToCheck = (filing?: FilingReviewData): ReviewRemark[] => [
  ...(filing?.points.filter((p) => p.tone === 'bad') ?? []),
  ...(filing?.points.filter((p) => p.tone === 'warn') ?? []),
]

const ACTORS: Record<string, string> = {
  platform: '系统',
  clerk: '立案人员',
  judge: '法官',
  case_system: '办案系统',
  filer: '申请人',
}
/**
 * Names who made a docket entry. An entry by a person that has its own time (`when`) but is not
 * marked `entered` was re-entered after a restore (补登).
 */
export const doneBy = ({
  by,
  code,
  person,
  when,
  entered,
}: FilingReviewData['docket'][number]): string =>
  [ACTORS[by] ?? by, person, person && when && !entered && code !== 'struck' && '补登']
    .filter(Boolean)
    .join(' ')
