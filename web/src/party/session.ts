/** Signing in to and out of the defendants' page. */
import { ref, shallowRef } from 'vue'
import type { Router } from 'vue-router'
import type { paths } from '../api/party'
import { postJson, getDataOrThrow } from '../common/client'
import { askToSignIn, session, completeSignIn } from '../common/session'
import { party } from './client'
import {
  draft,
  clearLocalDraft,
  hasUnsavedChanges,
  loadDraft,
  saveDraft,
  type FormDraft,
} from './form-draft'
import {
  loadedSuit,
  loadSubmittedDocuments,
  loadSuit,
  submittedDocuments,
  reloadSuitAndDocuments,
  suit,
} from './suit'

export const signInOptions =
  shallowRef<paths['/party/api/entry']['get']['responses'][200]['content']['application/json']>()
export const ticketError = ref('')
export const loadError = ref('')
/**
 * True once the defendant's draft and documents have loaded, as well as the case. The first screen
 * does not wait for this.
 */
export const isFullyLoaded = ref(false)

export const loadSignInOptions = async () =>
  (signInOptions.value ??= await getDataOrThrow(party.GET('/party/api/entry')))

/**
 * The state that this tab stores while the user is at the identity service, which is another site:
 * the current page, and any draft that the expired session could not save.
 */
interface PageStateBeforeIdentityCheck {
  caseNumber: string
  user?: string
  place?: number
  path: string
  draft?: FormDraft
}
const INTERRUPTED = 'party-interrupted'
export const readPageStateFromStorage = (): PageStateBeforeIdentityCheck | undefined => {
  try {
    return JSON.parse(sessionStorage.getItem(INTERRUPTED) ?? '') as PageStateBeforeIdentityCheck
  } catch {
    return undefined
  }
}

/** Signs in. It uses plain fetch, because the shared client would wait for a sign-in on a 401. */
export const signIn = async (credentials: Record<string, string>) => {
  completeSignIn(
    await getDataOrThrow(
      party.POST('/party/api/session', { body: credentials, fetch: (call) => fetch(call) }),
    ),
  )
  // If the user came back from the external identity service and signed in with an access code
  // instead, discard the stored draft, because the draft on the open page is newer.
  if (isFullyLoaded.value && readPageStateFromStorage()) sessionStorage.removeItem(INTERRUPTED)
}

export const goToIdentityService = async (caseNumber: string, returnPath: string) => {
  const { identity_url } = await loadSignInOptions()
  if (!identity_url) throw new Error('这家法院还不能在网上核对身份。请到法院窗口领取访问码。')
  const { user } = session.value ?? {}
  const now = {
    user,
    path: returnPath,
    place: loadedSuit.value?.place,
    draft: hasUnsavedChanges() ? draft.value : undefined,
  }
  try {
    // If the user is retrying after a failed identity check, keep the page and the draft that were
    // stored before the first attempt.
    const toStore = isFullyLoaded.value ? now : (readPageStateFromStorage() ?? now)
    sessionStorage.setItem(INTERRUPTED, JSON.stringify({ ...toStore, caseNumber }))
  } catch {
    // If sessionStorage is unavailable, only the draft already saved on the court's server survives
    // the redirect.
  }
  const url = new URL(identity_url)
  url.searchParams.set('about', caseNumber)
  location.assign(url.href)
}

const loadDefendantData = async (participantNumber?: number) => {
  isFullyLoaded.value = false
  submittedDocuments.value = []
  clearLocalDraft()
  await loadSuit(participantNumber)
  if (suit.value.served) await Promise.all([loadDraft(), loadSubmittedDocuments()])
}

/**
 * Loads the signed-in user's case, and returns to the page that was open before an identity check.
 * `participantNumber` selects the defendant, if the user acts for several.
 */
export const loadCaseAndRestorePage = async (router: Router, participantNumber?: number) => {
  loadError.value = ''
  try {
    const entered =
      session.value ?? getDataOrThrow(party.GET('/party/api/session')).then(completeSignIn)
    const stored = readPageStateFromStorage()
    // Wait for the session first, to learn whether the stored state belongs to this user. Without
    // stored state, the session and the case load in parallel.
    if (stored) await entered
    const restored = stored?.user === session.value?.user ? stored : undefined
    await Promise.all([entered, loadDefendantData(participantNumber ?? restored?.place)])
    if (restored?.draft) draft.value = restored.draft
    if (stored) sessionStorage.removeItem(INTERRUPTED)
    // After a reload, a user who acts for several defendants must choose one again.
    if (restored || suit.value.seats.length > 1) await router.replace(restored?.path ?? '/')
    isFullyLoaded.value = true
  } catch (refused) {
    loadError.value = (refused as Error).message
  }
}

export const signInAndLoadCase = async (router: Router, ticket?: string) => {
  // If this request fails, the sign-in form repeats it when needed.
  void loadSignInOptions().catch(() => undefined)
  if (ticket)
    await signIn({ ticket }).catch((refused: Error) => {
      ticketError.value = refused.message
      return askToSignIn()
    })
  await loadCaseAndRestorePage(router)
}

// A phone can keep a tab open for days. When the user returns to the tab, reload the case, which
// updates the deadlines or shows the sign-in.
document.addEventListener('visibilitychange', () => {
  if (!document.hidden && isFullyLoaded.value && suit.value.served) void reloadSuitAndDocuments()
})

export const saveDraftAndSignOut = async () => {
  await saveDraft()
  await postJson('/party/api/session/end', {})
  location.replace('/party')
}
