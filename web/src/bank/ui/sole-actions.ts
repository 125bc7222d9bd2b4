import { inject, onUnmounted, provide, shallowReactive, type InjectionKey } from 'vue'
import type { PageAction } from './types'

/** Several parts of a case's page may offer the same action. Only the first shows its button. */
const PLACES = ['top', 'near', 'tab', 'folded'] as const
export type ActionPlace = (typeof PLACES)[number]
type Offer = { acts: PageAction[]; place?: ActionPlace }
const key: InjectionKey<{ offers: Set<Offer>; suit: () => string | undefined }> = Symbol('offers')

export const provideSoleActions = (suit: () => string | undefined): void =>
  provide(key, { offers: shallowReactive(new Set<Offer>()), suit })

/** Returns a test of whether an earlier place has the action's button. */
export const useSoleActions = (own: Offer): ((action: PageAction) => boolean) => {
  const page = inject(key, undefined)
  if (!page || !own.place) return () => false
  page.offers.add(own)
  onUnmounted(() => page.offers.delete(own))
  const identity = ({ to, key, event, with: given }: PageAction) =>
    to ?? (event === 'draft' ? `/suits/${page.suit()}?motion=${key}` : JSON.stringify([key, given]))
  return (action) =>
    [...page.offers].some(
      ({ acts, place }) =>
        PLACES.indexOf(place!) < PLACES.indexOf(own.place!) &&
        acts.some((other) => identity(other) === identity(action)),
    )
}
