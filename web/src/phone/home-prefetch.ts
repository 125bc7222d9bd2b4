import { getDataOrThrow } from '../common/client'
import { phone } from './client'

const requestHomeData = () => phone.GET('/phone/api/home')
let early: ReturnType<typeof requestHomeData> | undefined

/**
 * Requests the home page's data before Vue starts, so that the two overlap. On a slow phone, the
 * request and Vue's start-up take about equally long.
 */
export const prefetchHomeData = (): void => {
  if (/^\/phone\/?$/.test(location.pathname)) early = requestHomeData()
}

export const getHomeData = () => {
  const answer = early ?? requestHomeData()
  early = undefined
  return getDataOrThrow(answer)
}
