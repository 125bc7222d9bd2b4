/** The case that the pages show, and the documents that the defendant has submitted in it. */
import { computed, shallowRef } from 'vue'
import { postForm, getDataOrThrow } from '../common/client'
import { party, type Schemas, type DocumentSubmissionBody } from './client'

export const loadedSuit = shallowRef<Schemas['Suit']>()
export const submittedDocuments = shallowRef<Schemas['Paper'][]>([])
/** The loaded case. It is never undefined in a page, because App.vue waits until it has loaded. */
export const suit = computed(() => loadedSuit.value!)
export const served = computed(() => suit.value.served!)
export const isOpen = computed(() => suit.value.state !== 'closed')
/** How the pages address the defendant: 您 (you) if that is unambiguous, and otherwise by name. */
export const who = computed(() =>
  suit.value.is_own && suit.value.seats.length === 1 ? '您' : suit.value.name,
)

/**
 * Returns the query parameter that identifies the current defendant. Every request needs it,
 * because one user may act for several defendants.
 */
export const currentDefendantParams = () => ({ params: { query: { place: suit.value.place } } })
export const currentDefendantApiUrl = (path: string) =>
  `/party/api/${path}?place=${suit.value.place}`

const fetchSuit = (participantNumber?: number) =>
  getDataOrThrow(party.GET('/party/api/suit', { params: { query: { place: participantNumber } } }))
const fetchSubmittedDocuments = async () =>
  (await getDataOrThrow(party.GET('/party/api/papers', currentDefendantParams()))).papers
export const loadSuit = async (participantNumber?: number) =>
  (loadedSuit.value = await fetchSuit(participantNumber))
export const loadSubmittedDocuments = async () =>
  (submittedDocuments.value = await fetchSubmittedDocuments())

/**
 * Reloads the case and its documents. The old data stays if the court is unreachable, or if the
 * user has meanwhile switched defendants or submitted something.
 */
export const reloadSuitAndDocuments = async () => {
  const before = submittedDocuments.value
  const now = await Promise.all([fetchSuit(suit.value.place), fetchSubmittedDocuments()]).catch(
    () => undefined,
  )
  if (now && submittedDocuments.value === before) [loadedSuit.value, submittedDocuments.value] = now
}
export const submittedDocumentsOfKind = (kind: Schemas['Paper']['kind']) =>
  submittedDocuments.value.filter((paper) => paper.kind === kind)

const postDocumentWithFile = (body: DocumentSubmissionBody, file: File) => {
  const form = new FormData()
  form.append('event', JSON.stringify(body))
  form.append('file/1', file)
  return postForm(currentDefendantApiUrl('with-files/papers'), form) as Promise<Schemas['Paper']>
}

/** Submits a document, and returns the path of its receipt page. */
export const submitDocument = async (
  body: DocumentSubmissionBody,
  file?: File,
): Promise<string> => {
  const paper = await (file
    ? postDocumentWithFile(body, file)
    : getDataOrThrow(party.POST('/party/api/papers', { ...currentDefendantParams(), body })))
  submittedDocuments.value = [
    ...submittedDocuments.value.filter((one) => one.number !== paper.number),
    paper,
  ]
  await reloadSuitAndDocuments()
  return `/sent/${paper.number}`
}

export const chooseOnlineOrInPerson = async (step: Schemas['Way']['step'], isOnline: boolean) => {
  const body = { step, act: isOnline ? 'agree' : 'decline' } as const
  loadedSuit.value = await getDataOrThrow(
    party.POST('/party/api/ways', { ...currentDefendantParams(), body }),
  )
}

const CHANNEL_NOTES: Record<string, string> = {
  代偿: '（别人代还）',
  减免: '（银行减免）',
  法院执行款: '（法院划给银行）',
}
/** The recorded repayments that the complaint does not count, each with a plain note. */
export const foundRepayments = computed(() => {
  const { repayments = [], uncounted = [] } = served.value.records ?? {}
  return [
    ...repayments.map((one) => ({ ...one, note: CHANNEL_NOTES[one.channel ?? ''] })),
    ...uncounted
      .filter((one) => one.needs_ruling)
      .map((one) => ({ ...one, note: '（银行记过，但是取消、改动或者记到了别处）' })),
  ]
})

export const isAskedToSettle = computed(
  () => suit.value.settlement?.stage === 'open' && !suit.value.settlement.reply,
)
