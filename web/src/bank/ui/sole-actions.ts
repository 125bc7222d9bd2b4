import { inject, onUnmounted, provide, shallowReactive, type InjectionKey } from 'vue'
import type { PageAction } from './types'

/** Several parts of a case's page may offer the same action. Only the first shows its button. */
const PLACES = ['top', 'near', 'tab', 'folded'] as const
export type ActionPlace = (typeof PLACES)[number]
type Offer = { acts: PageAction[]; place?: ActionPlace }
const key: InjectionKey<{ offers: Set<Offer>; suit: () => string | undefined }> = Symbol('offers')

export const provideSoleActions = (suit: () => string | undefined): void =>
  provide(key, { offers: shallowReactive(new Set<Offer>()), suit })

interface SoleActions {
  /** Whether an earlier place has the action's button. */
  isShownElsewhere: (action: PageAction) => boolean
  /** On a case's page only the next step has a filled button. */
  mayBeFilled: () => boolean
}
export const useSoleActions = (own: Offer): SoleActions => {
  const page = inject(key, undefined)
  const mayBeFilled = () => !page || own.place === 'top'
  if (!page || !own.place) return { isShownElsewhere: () => false, mayBeFilled }
  page.offers.add(own)
  onUnmounted(() => page.offers.delete(own))
  const identity = ({ to, key, event, with: given }: PageAction) =>
    to ?? (event === 'draft' ? `/suits/${page.suit()}?motion=${key}` : JSON.stringify([key, given]))
  const isShownElsewhere = (action: PageAction) =>
    [...page.offers].some(
      ({ acts, place }) =>
        PLACES.indexOf(place!) < PLACES.indexOf(own.place!) &&
        acts.some((other) => identity(other) === identity(action)),
    )
  return { isShownElsewhere, mayBeFilled }
}
