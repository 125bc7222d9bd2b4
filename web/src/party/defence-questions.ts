import { getDataOrThrow } from '../common/client'
import { useLoad } from '../common/use-load'
import { party } from './client'
import { currentDefendantParams, suit } from './suit'

const fetchDefenceQuestions = () =>
  getDataOrThrow(party.GET('/party/api/suit/questions', currentDefendantParams()))
const loaded = new WeakMap<object, Awaited<ReturnType<typeof fetchDefenceQuestions>>>()

/**
 * Loads the questions of the defence form. They are cached until the case is reloaded, so that
 * moving to the next question needs no request.
 */
export const useDefenceQuestions = () =>
  useLoad(async () => {
    const state = suit.value
    if (!loaded.has(state)) loaded.set(state, await fetchDefenceQuestions())
    return loaded.get(state)!
  })
