import { inject, provide, type InjectionKey } from 'vue'
import type { components } from '../api/bank'
import type { Loaded } from '../common/load'
import { bank } from './client'
import { useFollowed } from './followed'

export type Schemas = components['schemas']
export type Today = Schemas['Today']

const key: InjectionKey<Loaded<Today>> = Symbol('today')

/** The frame asks once for its counts and for the first page. */
export const provideToday = (): Loaded<Today> => {
  const today = useFollowed<Today>('/api/today', () => bank.GET('/api/today'))
  provide(key, today)
  return today
}
/** Whoever has done something reloads it, so that the counts are right at once. */
export const useToday = (): Loaded<Today> => inject(key)!
