import { ref, shallowReactive } from 'vue'
import { postJson } from './client'
import { session } from './session'
import { holdInput } from './unsaved-input'

/**
 * An action that waits ten seconds in the browser before it is sent, so that the user can undo a
 * mistake without a trace. Each action has its own timer. Leaving the page sends all of them at
 * once. If one never arrives (no network, a killed browser), the next visit asks the user about it.
 */
export interface UndoableRequest {
  /** The action's name as shown to the user, such as 登记立案 (register the case). */
  says: string
  /**
   * The name of the litigant whom the action concerns. It is never written to the browser's
   * storage.
   */
  name: string
  /** The page of the affected case. Undoing the action opens this page. */
  page: string
  url: string
  body: object
  /** The body contains personal data, so it is not written to the browser's storage. */
  isPersonal?: boolean
  /** For a bulk action: extracts from the response the reasons why some items were refused. */
  refusalsIn?: (answer: never) => string[]
  /**
   * Lets a later visit detect that this request was lost. As long as the server has not received
   * it, a GET of `url` still returns the field values listed in `says`.
   */
  before: { url: string; says: Record<string, unknown> }
}
export interface PendingAction {
  id: string
  request: UndoableRequest
  /** When the action will be sent, on the clock of `performance.now()`. */
  sendAtMs: number
  timer: number
  releaseLock: () => void
  returnInput: ReturnType<typeof holdInput>
}
export interface RefusedAction {
  request: Pick<UndoableRequest, 'says' | 'name' | 'page'>
  why: string
}
export interface UnsentAction {
  id: string
  request: UndoableRequest
}

const WAIT_MS = 10_000
const STORE = 'held-act:'

/** The actions that can still be undone, newest first. */
export const pendingActions = shallowReactive<PendingAction[]>([])
const sending = shallowReactive(new Set<UndoableRequest>())
export const refused = shallowReactive<RefusedAction[]>([])
/** Unsent actions from an earlier visit. They are sent only if the user confirms. */
export const unsentActions = shallowReactive<UnsentAction[]>([])
/** Counts the finished attempts to send an action. Pages watch it in order to reload. */
export const sendAttemptCount = ref(0)
/** The pages whose last action was undone or refused. */
export const undoneOrRefusedPages = shallowReactive(new Set<string>())

/**
 * Whether an action on this page is still waiting or being sent. If so, data from the server may
 * not reflect that action yet.
 */
export const hasPendingAction = (pagePath: string): boolean =>
  pendingActions.some((h) => h.request.page === pagePath) ||
  [...sending].some((act) => act.page === pagePath)

const removeFromList = <T>(list: T[], item: T) =>
  list.includes(item) && list.splice(list.indexOf(item), 1)

const saveActionToStorage = (id: string, act: UndoableRequest) => {
  const stored = { ...act, name: '', body: act.isPersonal ? {} : act.body }
  try {
    localStorage.setItem(STORE + id, JSON.stringify({ user: session.value?.user, act: stored }))
  } catch {
    // If the browser cannot store the action, the action is still sent.
  }
}
/** Takes a Web Lock that shows other tabs that this tab is alive and will send the action. */
const acquireActionLock = (id: string): (() => void) => {
  let release = () => {}
  const released = new Promise<void>((done) => (release = done))
  if ('locks' in navigator) void navigator.locks.request(STORE + id, () => released)
  return release
}

/** Returns false if the server refused any part of the action. */
const postAction = async (id: string, act: UndoableRequest): Promise<boolean> => {
  sending.add(act)
  const whys = await postJson(act.url, act.body)
    .then((answer) => act.refusalsIn?.(answer as never) ?? [])
    .catch((refusal: Error) => [refusal.message])
  for (const why of whys) refused.push({ request: act, why })
  if (whys.length) undoneOrRefusedPages.add(act.page)
  localStorage.removeItem(STORE + id)
  sending.delete(act)
  sendAttemptCount.value++
  return !whys.length
}
const sendPendingActionNow = async (action: PendingAction): Promise<void> => {
  clearTimeout(action.timer)
  removeFromList(pendingActions, action)
  if (!(await postAction(action.id, action.request))) action.returnInput({ reopens: false })
  action.releaseLock()
}
/**
 * Sends all waiting actions immediately, for example before signing out. Returns false if the
 * server refused any, so that the caller can let the user see the error.
 */
export const sendAllPendingActions = async (): Promise<boolean> => {
  const before = refused.length
  await Promise.all([...pendingActions].reverse().map(sendPendingActionNow))
  return refused.length <= before
}
addEventListener('pagehide', () => void sendAllPendingActions())

/** Call it before the action's form is closed, so that an undo can bring the input back. */
export const queueAction = (act: UndoableRequest): void => {
  const id = crypto.getRandomValues(new Uint32Array(2)).join('-')
  const timer = window.setTimeout(() => void sendPendingActionNow(action), WAIT_MS)
  const action: PendingAction = {
    id,
    request: act,
    sendAtMs: performance.now() + WAIT_MS,
    timer,
    releaseLock: acquireActionLock(id),
    returnInput: holdInput(),
  }
  pendingActions.unshift(action)
  undoneOrRefusedPages.delete(act.page)
  saveActionToStorage(id, act)
}

export const undoAction = (action: PendingAction): void => {
  clearTimeout(action.timer)
  removeFromList(pendingActions, action)
  localStorage.removeItem(STORE + action.id)
  action.releaseLock()
  undoneOrRefusedPages.add(action.request.page)
  action.returnInput({ reopens: true })
}

export const dismissRefusedAction = (action: RefusedAction): void =>
  void removeFromList(refused, action)

export const sendOrDiscardUnsentAction = (action: UnsentAction, shouldSend: boolean): void => {
  removeFromList(unsentActions, action)
  if (shouldSend) void postAction(action.id, action.request)
  else localStorage.removeItem(STORE + action.id)
}

/**
 * Fills `unsentActions` with the actions of an earlier visit that never reached the server.
 * Litigants' names are not stored in the browser, so `nameIn` extracts the name from the server's
 * data.
 */
export const findUnsentActions = async (nameIn: (resource: never) => string): Promise<void> => {
  const locks = 'locks' in navigator ? ((await navigator.locks.query()).held ?? []) : []
  const found: UnsentAction[] = []
  for (const key of Object.keys(localStorage).filter((name) => name.startsWith(STORE))) {
    const id = key.slice(STORE.length)
    const { user, act } = JSON.parse(localStorage.getItem(key) ?? '{}') as {
      user?: string
      act: UndoableRequest
    }
    const isAlive = locks.some((l) => l.name === key) || pendingActions.some((h) => h.id === id)
    if (isAlive || !user || user !== session.value?.user) continue
    const answer = await fetch(act.before.url).catch(() => undefined)
    // The server could not be asked, so the stored action is checked again at the next visit.
    if (!answer || (!answer.ok && answer.status !== 404)) continue
    const resource = (await answer.json()) as Record<string, unknown>
    const isAsBefore = Object.entries(act.before.says).every(
      ([member, value]) => JSON.stringify(resource[member] ?? null) === JSON.stringify(value),
    )
    if (answer.ok && isAsBefore)
      found.push({ id, request: { ...act, name: nameIn(resource as never) } })
    else localStorage.removeItem(key)
  }
  unsentActions.splice(0, unsentActions.length, ...found)
}
