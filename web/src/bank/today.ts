import { inject, provide, watch, type InjectionKey } from 'vue'
import type { components } from '../api/bank'
import type { LoadingState } from '../common/use-load'
import { hasPermission, session } from '../common/session'
import { bank } from './client'
import { usePolled } from './polling'

export type Schemas = components['schemas']
export type Today = Schemas['Today']
export type Todo = Schemas['Duty']
export type AssigneeFilter = 'mine' | 'all'

const key: InjectionKey<LoadingState<Today>> = Symbol('today')

/** Loads the menu's counts for all pages. It omits the to-do rows, which the menu does not need. */
export const provideToday = (): LoadingState<Today> => {
  const today = usePolled<Today>('/api/today?duties=none', async () => {
    // Wait for the session and check the permission first, because the audit log would record a
    // refused request as this user's attempt.
    if (!session.value) await new Promise((known) => watch(session, known, { once: true }))
    if (!hasPermission('suit.list')) throw new Error('当前角色无权办理本页业务')
    return bank.GET('/api/today', { params: { query: { duties: 'none' } } })
  })
  provide(key, today)
  return today
}
/** The menu's counts. Reload them after an action, so that they are correct at once. */
export const useToday = (): LoadingState<Today> => inject(key)!
