/**
 * Keeps unsent form input across a reload of the tab. The input belongs to one session, and is
 * erased when that session ends or another begins.
 */
import { computed, watch } from 'vue'
import { isSignInShown, session } from '../common/session'

const PREFIX = 'unsent '
/** The session's storage key prefix, made from part of its CSRF token. Empty without a session. */
export const sessionKeyPrefix = computed(() =>
  session.value && !isSignInShown.value ? `${PREFIX}${session.value.csrf.slice(0, 8)} ` : '',
)

/**
 * Calls `use` with sessionStorage and ignores any error. Some web views have no storage, and forms
 * must still work there.
 */
const withStorage = <T>(use: (storage: Storage) => T): T | undefined => {
  try {
    return use(sessionStorage)
  } catch {
    return undefined
  }
}

export const readUnsentInput = <T>(formKey: string): T | undefined =>
  withStorage((storage) => JSON.parse(storage.getItem(sessionKeyPrefix.value + formKey) ?? '') as T)

/** Stores a form's input. Without a value, erases the stored input. */
export const storeUnsentInput = (formKey: string, value?: object): void =>
  withStorage((storage) => {
    if (value && sessionKeyPrefix.value)
      storage.setItem(sessionKeyPrefix.value + formKey, JSON.stringify(value))
    else storage.removeItem(sessionKeyPrefix.value + formKey)
  })

export const eraseInputOnSessionChange = (): void =>
  void watch([isSignInShown, sessionKeyPrefix], ([, owner]) =>
    withStorage((storage) => {
      for (const key of Object.keys(storage))
        if (key.startsWith(PREFIX) && !(owner && key.startsWith(owner))) storage.removeItem(key)
    }),
  )
