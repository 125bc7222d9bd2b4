import { ref, shallowRef } from 'vue'

/** Who is signed in, as the server says it. Bank and court have the same form. */
export interface Session {
  user: string
  person: string
  /** Chooses the menu. Everything else asks `may`. */
  role: string
  role_label: string
  /** Whose pages these are: the bank's branch, or the court. */
  house: string
  place: string
  csrf: string
  today: string
  /** The acts that his role may do, as the documents name them (x-act). */
  may: string[]
  /** Sentences about accounts, for the top of every page. */
  notices?: string[]
}

export const session = shallowRef<Session | null>(null)
export const may = (act: string): boolean => !!session.value?.may.includes(act)
/** The sign-in stands above the page, which keeps what was typed. */
export const isAsked = ref(false)
/** The server's last 401: why the session ended, and what signing in takes. */
export const signedOut = shallowRef<{
  code?: string
  asks_code?: boolean
  takes_only_tickets?: boolean
}>({})
const waiting: (() => void)[] = []

/** Resolves once somebody has signed in. */
export const askToSignIn = (): Promise<void> =>
  new Promise((done) => {
    isAsked.value = true
    waiting.push(done)
  })

export const signedIn = (who: Session): void => {
  // Another person's page is not shown to this one.
  if (session.value && session.value.user !== who.user) return location.reload()
  session.value = who
  isAsked.value = false
  for (const done of waiting.splice(0)) done()
}
