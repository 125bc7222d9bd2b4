import { completeSignIn } from '../common/session'
import { bank } from './api-client'

/**
 * Loads the session, and with it the notices at the top of every page. If the user has no session,
 * this opens the sign-in dialog and waits for the sign-in.
 */
export const loadSession = async (): Promise<void> => {
  const { data } = await bank.GET('/api/session')
  if (data) completeSignIn(data)
}
