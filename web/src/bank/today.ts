import { inject, provide, watch, type InjectionKey } from 'vue'
import type { components } from '../api/bank'
import type { Loaded } from '../common/load'
import { may, session } from '../common/session'
import { bank } from './client'
import { useFollowed } from './followed'

export type Schemas = components['schemas']
export type Today = Schemas['Today']
export type Duty = Schemas['Duty']
export type Whose = 'mine' | 'all'

const key: InjectionKey<Loaded<Today>> = Symbol('today')

/** The frame asks for its counts on every page, and so goes without the rows of duties. */
export const provideToday = (): Loaded<Today> => {
  const today = useFollowed<Today>('/api/today?duties=none', async () => {
    // A refused call would appear in the audit log as this person's attempt.
    if (!session.value) await new Promise((known) => watch(session, known, { once: true }))
    if (!may('suit.list')) throw new Error('当前角色无权办理本页业务')
    return bank.GET('/api/today', { params: { query: { duties: 'none' } } })
  })
  provide(key, today)
  return today
}
/** Whoever has done something reloads it, so that the counts are right at once. */
export const useToday = (): Loaded<Today> => inject(key)!
