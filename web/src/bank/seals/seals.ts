import { computed, watch, type ComputedRef } from 'vue'
import { sendAttemptCount } from '../../common/pending-actions'
import { getDataOrThrow } from '../../common/client'
import { useLoad, type LoadingState } from '../../common/use-load'
import { bank } from '../client'
import { sendAction } from '../ui/send-action'
import type { Action, Files, Values } from '../ui/types'
import type { Schemas } from '../today'

export type Seals = Schemas['Seals']
export type SealedSuit = Schemas['SealedSuit']
export type SealedPaper = Schemas['SealedPaper']
type Refused = { refused: { reference: string; why: string }[] }

const FOLLOW_S = 2

export const isReading = (seals?: Seals): boolean => !!seals?.piles.some((pile) => !pile.is_done)
export const openPapers = (suit: SealedSuit): SealedPaper[] =>
  suit.papers.filter((paper) => paper.state === 'open')
export const doubtfulPapers = (suit: SealedSuit): SealedPaper[] =>
  suit.papers.filter((p) => p.doubt)
export const sealedUrl = (reference: string, paper: SealedPaper): string =>
  `/api/seals/${reference}/${paper.name}`
export const printUrl = (suits: SealedSuit[]): string =>
  `/api/seal-prints?references=${suits.map((suit) => suit.reference).join(',')}`

const fetchSeals = (reference?: string) =>
  getDataOrThrow(
    reference
      ? bank.GET('/api/seals/{reference}', { params: { path: { reference } } })
      : bank.GET('/api/seals'),
  )

/**
 * Loads the sealing state of one suit, or without a reference of all waiting suits. It polls while
 * the server reads scans or counts pages.
 */
export const useSeals = (
  reference: () => string | undefined,
  asks: 'follows' | 'once' = 'follows',
): LoadingState<Seals> & { suits: ComputedRef<SealedSuit[]> } => {
  const loaded = useLoad(() => fetchSeals(reference()))
  const suits = computed(() => loaded.data.value?.suits ?? [])
  const isCounting = () => suits.value.some((suit) => openPapers(suit).some((p) => !p.pages))
  if (asks === 'follows')
    loaded.startPolling(FOLLOW_S, () => isReading(loaded.data.value) || isCounting())
  watch([reference, sendAttemptCount], loaded.reload)
  return { ...loaded, suits }
}

/** Sends a sealing action. If any suit is refused, throws the first reason. */
export const sendSeal = async (
  act: Action,
  values: Values = {},
  files: Files = {},
): Promise<void> => {
  const { refused } = await sendAction<Refused>('/api/seals', act, values, files)
  if (refused[0]) throw new Error(refused[0].why)
}

/**
 * Returns a lookup of a suit's sealing states by file name. It finds none before the first draft.
 */
export const useSuitSeals = (
  page: () => { reference?: string },
): ((name: string) => SealedPaper | undefined) => {
  const { data, reload } = useLoad(async () => {
    const { reference } = page()
    return reference ? (await fetchSeals(reference)).suits[0]?.papers : undefined
  })
  watch(page, reload)
  return (name) => data.value?.find((paper) => paper.name === name)
}
