import { taken } from '../common/client'
import { phone } from './client'

const ask = () => phone.GET('/phone/api/home')
let early: ReturnType<typeof ask> | undefined

/** A slow phone takes as long to start Vue as the answer takes to arrive, so the two overlap. */
export const askHomeEarly = (): void => {
  if (/^\/phone\/?$/.test(location.pathname)) early = ask()
}

export const getHome = () => {
  const answer = early ?? ask()
  early = undefined
  return taken(answer)
}
