/**
 * Keeps what staff have typed or chosen while they look at another page, or undo an action.
 * The input may name people, so it stays in this tab's memory and ends with the user's session.
 */
import {
  getCurrentInstance,
  inject,
  isRef,
  nextTick,
  onBeforeUnmount,
  provide,
  shallowReactive,
  toValue,
  unref,
  watch,
  type InjectionKey,
  type MaybeRefOrGetter,
} from 'vue'
import { useRoute } from 'vue-router'
import { session } from './session'

/** A form's refs, reactive objects and reactive maps. */
type State = Record<string, object>
interface Input {
  scope: string
  /** What the form showed before the user began. Input never covers values that are newer. */
  initial: string
  values: Record<string, unknown>
}
interface ShownForm {
  key: () => string
  read: () => Input | undefined
  restore: () => void
}
const kept = shallowReactive(new Map<string, Input>())
const shownForms = new Set<ShownForm>()

/* --- copying a form's state ------------------------------------------------------------------- */

const copy = (value: unknown): unknown => {
  if (Array.isArray(value)) return value.map(copy)
  if (value instanceof Map) return new Map([...value].map(([key, one]) => [key, copy(one)]))
  if (!value || typeof value !== 'object' || value instanceof Blob) return value
  return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, copy(unref(one))]))
}
const valuesOf = (state: State) => copy(state) as Input['values']
const textOf = (values: Input['values']) =>
  JSON.stringify(values, (_, one: unknown) => {
    if (one instanceof File) return one.name
    return one instanceof Map ? [...one] : one
  })
const assign = (target: object, value: unknown) => {
  if (isRef(target)) target.value = value
  else if (target instanceof Map)
    (value as typeof target).forEach((one, key) => target.set(key, one))
  else {
    Object.assign(target, value)
    for (const key of Object.keys(target))
      if (!(key in (value as object))) Reflect.deleteProperty(target, key)
  }
}

/* --- whose input it is ------------------------------------------------------------------------ */

const user = () => session.value?.user
/** Tabs share the session's cookie, so another person may sign in without this tab noticing. */
const signIns = new BroadcastChannel('signed-in')
signIns.onmessage = ({ data }) => user() && data !== user() && location.reload()
watch(
  user,
  (now) => {
    kept.clear()
    if (now) signIns.postMessage(now)
  },
  { flush: 'post' },
)

const SCOPE: InjectionKey<string> = Symbol('input scope')
/** Input belongs to the page's path, unless a page with several addresses names its subject. */
export const provideInputScope = (subject: string): void => provide(SCOPE, subject)
export const useProvidedInputScope = (): string | undefined => inject(SCOPE, undefined)
const useScope = () => useProvidedInputScope() ?? useRoute().path

/* --- forms ------------------------------------------------------------------------------------ */

export interface KeptInput {
  /** Call it once the input is saved or cancelled, unless the state is then as it was at first. */
  forget: () => void
  /** Forgets the input if `send` succeeds. Meanwhile no other form can get it and send it again. */
  save: <T>(send: () => T) => Promise<Awaited<T>>
  /** Whether a form with this name has left input on this page. */
  has: (name: string) => boolean
}

/**
 * Restores the state that the form with this name has left on this page, and keeps it again when
 * the form goes. Call it before any watcher of that state. The name says which item the form is
 * about, if the page has several. A component that shows one form after another changes the name
 * once it has filled the state, and empties it before it resets the state.
 */
export const keepInput = (
  name: MaybeRefOrGetter<string>,
  state: State,
  scope = useScope(),
): KeptInput => {
  const keyOf = (formName: string) => formName && `${scope} ${formName}`
  let [key, initial] = ['', '']
  let isSaving = false
  const read = () => {
    const values = valuesOf(state)
    return key && textOf(values) !== initial ? { scope, initial, values } : undefined
  }
  const putAway = () => {
    const input = read()
    if (input && !isSaving) kept.set(key, input)
  }
  const restore = () => {
    const input = kept.get(key)
    kept.delete(key)
    if (input?.initial !== textOf(valuesOf(state))) return
    for (const [part, target] of Object.entries(state)) assign(target, input.values[part])
  }
  const begin = (newKey: string) => {
    putAway()
    ;[key, initial] = [newKey, textOf(valuesOf(state))]
    restore()
  }
  watch(() => keyOf(toValue(name)), begin, { immediate: true, flush: 'sync' })
  const form = { key: () => key, read, restore }
  shownForms.add(form)
  onBeforeUnmount(() => {
    shownForms.delete(form)
    putAway()
  })
  const forget = () => {
    kept.delete(key)
    initial = textOf(valuesOf(state))
  }
  const save = async <T>(send: () => T): Promise<Awaited<T>> => {
    isSaving = true
    try {
      const answer = await send()
      forget()
      return answer
    } finally {
      isSaving = false
      if (!shownForms.has(form)) putAway()
    }
  }
  return { forget, save, has: (formName) => kept.has(keyOf(formName)) }
}

/** The same for a form that is saved or cancelled when its parent removes it and stays. */
export const keepDialogInput = (name: string, state: State): void => {
  const { forget } = keepInput(name, state)
  const parent = getCurrentInstance()!.parent!
  onBeforeUnmount(() => void nextTick(() => parent.isUnmounted || forget()))
}

const OPEN = 'open '
const hasInput = (inputs: [string, Input][], scope: string) =>
  inputs.some(([key, input]) => input.scope === scope && !key.startsWith(`${scope} ${OPEN}`))

/** Keeps the state that says which form is open. It opens again only if the page has input. */
export const keepOpenForm = (name: string, state: State): void => {
  const scope = useScope()
  const key = `${scope} ${OPEN}${name}`
  if (!hasInput([...kept], scope)) kept.delete(key)
  keepInput(OPEN + name, state)
}

/**
 * Copies the input of the shown forms, for an action that may yet be undone or refused.
 * The result gives the input back: at once with `reopens`, or else when its form is next opened.
 */
export const holdInput = (): ((options: { reopens: boolean }) => void) => {
  const held = [...shownForms].flatMap((form): [string, Input][] => {
    const input = form.read()
    return input ? [[form.key(), input]] : []
  })
  return ({ reopens }) => {
    for (const [key, input] of held.filter(([, { scope }]) => hasInput(held, scope))) {
      const shown = [...shownForms].find((form) => form.key() === key)
      if (!shown || reopens) kept.set(key, input)
      if (reopens) shown?.restore()
    }
  }
}
