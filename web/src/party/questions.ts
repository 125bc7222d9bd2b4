import { taken } from '../common/client'
import { useLoad } from '../common/load'
import { party } from './client'
import { forSeat, suit } from './suit'

const ask = () => taken(party.GET('/party/api/suit/questions', forSeat()))
const loaded = new WeakMap<object, Awaited<ReturnType<typeof ask>>>()

/** The questions are fetched once for each state of the case, not for each screen. */
export const useQuestions = () =>
  useLoad(async () => {
    const state = suit.value
    if (!loaded.has(state)) loaded.set(state, await ask())
    return loaded.get(state)!
  })
