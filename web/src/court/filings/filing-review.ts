import { computed, ref, type Ref } from 'vue'
import type { components } from '../../api/court'
import type { ClickedDocumentFact } from '../../common/court-document'
import { abbreviatePartyNames } from './review-queue'

type ApiSchemas = components['schemas']
export type FilingReviewData = ApiSchemas['Review']
export type ReviewRemark = ApiSchemas['Point']
export type FilingCheck = ApiSchemas['Check']
export type Exhibit = ApiSchemas['Exhibit']

export const abbreviateDefendantNames = (filing?: FilingReviewData): string =>
  abbreviatePartyNames(
    (filing?.points ?? []).filter((p) => p.role === 'defendant').map((p) => p.value),
  )

const exhibitNumberInPointer = (jsonPointer = '') =>
  Number(/^\/evidence\/(\d+)$/.exec(jsonPointer)?.[1] ?? 0)
/**
 * Shortens a JSON pointer such as /participants/1/name to /participants/1, so that all fields of
 * one party are highlighted together. Other pointers are returned unchanged.
 */
const truncatePointerToParty = (jsonPointer: string) =>
  /^\/participants\/\d+/.exec(jsonPointer)?.[0] ?? jsonPointer

interface ReviewPaneSelection {
  /** The selected fields of the filing, as JSON pointers separated by spaces. */
  jsonPointers: string
  exhibitNumbers: number[]
  /** The selected rows of the complaint's table, each identified by the text of its first cell. */
  complaintRows: string[]
}

/**
 * Links the three panes of the filing review page: checks, complaint and evidence. Selecting an
 * item in one pane highlights the related items in the other two.
 */
export const useLinkedReviewPanes = (filing: Ref<FilingReviewData | undefined>) => {
  const nothing: ReviewPaneSelection = { jsonPointers: '', exhibitNumbers: [], complaintRows: [] }
  const chosen = ref<ReviewPaneSelection>(nothing)
  const rows = computed(() => filing.value?.complaint?.rows ?? [])
  const provenBy = (n: number) => rows.value.filter((r) => r.evidence.includes(n))

  const selectExhibit = (n: number) =>
    (chosen.value = {
      jsonPointers: '',
      exhibitNumbers: [n],
      complaintRows: provenBy(n).map((r) => r.cells[0]!),
    })
  const selectPointer = (at: string) => {
    const row = rows.value.find((r) => r.marks.some((m) => m.sources.split(' ').includes(at)))
    const mark = row?.marks.find((m) => m.sources.split(' ').includes(at))
    chosen.value = {
      jsonPointers: mark?.sources ?? at,
      exhibitNumbers: row?.evidence ?? [],
      complaintRows: [],
    }
  }
  const pickCheck = ({ at, evidence }: Pick<FilingCheck, 'at' | 'evidence'>) => {
    if (exhibitNumberInPointer(at)) return selectExhibit(exhibitNumberInPointer(at))
    selectPointer(at)
    if (evidence) chosen.value = { ...chosen.value, exhibitNumbers: [evidence] }
  }

  const highlightedChecks = computed(() => {
    const { jsonPointers, complaintRows: keys } = chosen.value
    const places = jsonPointers
      ? jsonPointers.split(' ')
      : rows.value.filter((r) => keys.includes(r.cells[0]!)).flatMap((r) => r.sources)
    const owners = new Set(places.map(truncatePointerToParty))
    return new Set(filing.value?.checks.filter((c) => owners.has(truncatePointerToParty(c.at))))
  })
  const highlightedExhibits = computed(
    () =>
      new Set(filing.value?.evidence.filter((e) => chosen.value.exhibitNumbers.includes(e.number))),
  )
  return {
    chosen,
    highlightedChecks,
    highlightedExhibits,
    pickCheck,
    pickFigure: (f: ClickedDocumentFact) =>
      (chosen.value = { jsonPointers: f.sources, exhibitNumbers: f.evidence, complaintRows: [] }),
    pickExhibit: (e: Exhibit) => selectExhibit(e.number),
    /** Selects the filing's most serious problem, or clears the selection if there is none. */
    selectWorstProblem: () => {
      const worst = remarksNeedingAttention(filing.value)[0]
      if (worst) pickCheck(filing.value?.checks.find((c) => c.at === worst.at) ?? worst)
      else chosen.value = nothing
    },
  }
}

/** Returns the review's remarks on a filing that need attention: errors first, then warnings. */
export const remarksNeedingAttention = (filing?: FilingReviewData): ReviewRemark[] => [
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
 * Returns the role and name of whoever made a docket entry. Appends 补登 (re-entered) if a person
 * entered it again after a restore from backup. Such an entry has an event time (`when`) but no
 * `entered` flag.
 */
export const describeDocketEntryAuthor = ({
  by,
  code,
  person,
  when,
  entered,
}: FilingReviewData['docket'][number]): string =>
  [ACTORS[by] ?? by, person, person && when && !entered && code !== 'struck' && '补登']
    .filter(Boolean)
    .join(' ')
