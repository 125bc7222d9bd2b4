import { ref, shallowRef } from 'vue'

/** The signed-in user, as the server reports it. Bank and court use the same format. */
export interface Session {
  user: string
  person: string
  /** The role only selects the menu. Permissions are checked with `hasPermission`. */
  role: string
  role_label: string
  /** The name of the organisation: the bank's branch, or the court. */
  house: string
  place: string
  /** On the customers' pages, the bank's hotline if it is known. */
  hotline?: string
  csrf: string
  today: string
  /** The last year whose holidays are known. */
  holidays_until?: number
  /**
   * The permissions of the user's role. Their names are the x-act values in the OpenAPI documents.
   */
  may: string[]
  /** Warnings about accounts, shown at the top of every page. */
  notices?: string[]
  /** For a notice, the page on which it is settled. */
  notice_links?: Record<string, string>
}

export const session = shallowRef<Session | null>(null)
export const hasPermission = (permission: string): boolean =>
  !!session.value?.may.includes(permission)
/** True while the sign-in dialog covers the page. The page keeps what was typed. */
export const isSignInShown = ref(false)
/** The body of the last 401 response: why the session ended, and what a sign-in requires. */
export const signInRequirements = shallowRef<{
  code?: string
  asks_code?: boolean
  uses_directory?: boolean
  takes_only_tickets?: boolean
}>({})
const waiting: (() => void)[] = []

/** Resolves once somebody has signed in. */
export const askToSignIn = (): Promise<void> =>
  new Promise((done) => {
    isSignInShown.value = true
    waiting.push(done)
  })

export const completeSignIn = (newSession: Session): void => {
  // Reload if a different user signed in, so that the previous user's page is not shown.
  if (session.value && session.value.user !== newSession.user) return location.reload()
  session.value = newSession
  isSignInShown.value = false
  for (const done of waiting.splice(0)) done()
}
