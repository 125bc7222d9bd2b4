import { inject, provide, watch, type InjectionKey } from 'vue'
import type { components } from '../api/bank'
import type { LoadingState } from '../common/use-load'
import { hasPermission, session } from '../common/session'
import { bank } from './api-client'
import { usePolledData } from './polling'

export type ApiSchemas = components['schemas']
export type TodoOverview = ApiSchemas['Today']
export type TodoItem = ApiSchemas['Duty']
export type AssigneeFilter = 'mine' | 'all'

const key: InjectionKey<LoadingState<TodoOverview>> = Symbol('today')

/**
 * Loads the counts shown beside the menu entries, and provides them to all pages. The request omits
 * the to-do rows, which the menu does not need.
 */
export const provideMenuCounts = (): LoadingState<TodoOverview> => {
  const today = usePolledData<TodoOverview>('/api/today?duties=none', async () => {
    // Wait for the session and check the permission first, because the audit log would record a
    // refused request as this user's attempt.
    if (!session.value) await new Promise((known) => watch(session, known, { once: true }))
    if (!hasPermission('suit.list')) throw new Error('当前角色无权办理本页业务')
    return bank.GET('/api/today', { params: { query: { duties: 'none' } } })
  })
  provide(key, today)
  return today
}
/** Returns the counts shown beside the menu entries. A page reloads them after an action. */
export const useMenuCounts = (): LoadingState<TodoOverview> => inject(key)!
