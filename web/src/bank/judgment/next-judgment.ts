import { shallowRef } from 'vue'
import type { Router } from 'vue-router'
import { fetchSingleTodos } from '../todos/single-todos'

export interface NamedSuit {
  suit: string
  who: string
}
/** The judgment that was entered last, and the officer's next case that awaits its entry. */
export const judgmentSeries = shallowRef<{ entered: NamedSuit; next: NamedSuit; left: number }>()
export const judgmentFormPath = ({ suit }: NamedSuit): string =>
  `/suits/${suit}?view=course&enter=judgment`

/**
 * Finds the next case after an operative part was entered. An officer who has come from a list
 * straight to the form is working through it, so the next form opens. Others get a link.
 */
export const continueJudgments = async (entered: NamedSuit, router: Router): Promise<void> => {
  const here = router.currentRoute.value
  const todos = await fetchSingleTodos({ order: 'kind', duties: 'mine' }).catch(() => [])
  const waiting = todos.flatMap(({ code, suit, who }) =>
    code === 'part_due' && suit && suit !== entered.suit ? [{ suit, who }] : [],
  )
  const [next] = waiting
  judgmentSeries.value = next && { entered, next, left: waiting.length }
  if (next && here.query.enter === 'judgment' && router.currentRoute.value === here)
    await router.push(judgmentFormPath(next))
}
