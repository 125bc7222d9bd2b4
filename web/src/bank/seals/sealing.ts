import { computed, watch, type ComputedRef } from 'vue'
import { sendAttemptCount } from '../../common/pending-actions'
import { getDataOrThrow } from '../../common/client'
import { stripErrorCode } from '../../common/format'
import { useLoad, type LoadingState } from '../../common/use-load'
import { bank } from '../api-client'
import { sendAction } from '../ui/send-action'
import type { PageAction, FilesByField, Values } from '../ui/types'
import type { ApiSchemas } from '../menu-counts'

export type SealingOverview = ApiSchemas['Seals']
export type SuitSealingStatus = ApiSchemas['SealedSuit']
export type DocumentSealingStatus = ApiSchemas['SealedPaper']
type SealingRefusals = { refused: { reference: string; why: string }[] }

const FOLLOW_S = 2

export const isProcessingScans = (seals?: SealingOverview): boolean =>
  !!seals?.piles.some((pile) => !pile.is_done)
export const unsealedDocuments = (suit: SuitSealingStatus): DocumentSealingStatus[] =>
  suit.papers.filter((paper) => paper.state === 'open')
export const documentsWithScanProblems = (suit: SuitSealingStatus): DocumentSealingStatus[] =>
  suit.papers.filter((p) => p.doubt)
export const sealedDocumentUrl = (reference: string, doc: DocumentSealingStatus): string =>
  `/api/seals/${reference}/${doc.name}`
export const printableDocumentsUrl = (suits: SuitSealingStatus[]): string =>
  `/api/seal-prints?references=${suits.map((suit) => suit.reference).join(',')}`

const fetchSealingStatus = (reference?: string) =>
  getDataOrThrow(
    reference
      ? bank.GET('/api/seals/{reference}', { params: { path: { reference } } })
      : bank.GET('/api/seals'),
  )

/**
 * Loads the sealing status of the suit that `reference` names, or else of all suits that await
 * sealing. It polls while the server is processing scans or counting pages.
 */
export const useSealingStatus = (
  reference: () => string | undefined,
  mode: 'follows' | 'once' = 'follows',
): LoadingState<SealingOverview> & { suits: ComputedRef<SuitSealingStatus[]> } => {
  const loaded = useLoad(() => fetchSealingStatus(reference()))
  const suits = computed(() => loaded.data.value?.suits ?? [])
  const isCounting = () => suits.value.some((suit) => unsealedDocuments(suit).some((p) => !p.pages))
  if (mode === 'follows')
    loaded.startPolling(FOLLOW_S, () => isProcessingScans(loaded.data.value) || isCounting())
  watch([reference, sendAttemptCount], loaded.reload)
  return { ...loaded, suits }
}

/** Sends a sealing action. If any suit is refused, throws the first reason. */
export const sendSealingAction = async (
  action: PageAction,
  values: Values = {},
  files: FilesByField = {},
): Promise<void> => {
  const { refused } = await sendAction<SealingRefusals>('/api/seals', action, values, files)
  if (refused[0]) throw new Error(stripErrorCode(refused[0].why))
}

/**
 * Returns a function that gives the sealing status of a suit's document by its file name. That
 * function returns undefined until the suit has been drafted.
 */
export const useDocumentSealLookup = (
  page: () => { reference?: string },
): ((name: string) => DocumentSealingStatus | undefined) => {
  const { data, reload } = useLoad(async () => {
    const { reference } = page()
    return reference ? (await fetchSealingStatus(reference)).suits[0]?.papers : undefined
  })
  watch(page, reload)
  return (name) => data.value?.find((paper) => paper.name === name)
}
