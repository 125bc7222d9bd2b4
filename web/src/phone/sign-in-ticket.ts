import { ref } from 'vue'

const readTicketFromUrl = () => /^#t=(.+)/.exec(location.hash)?.[1]

/**
 * The one-time ticket with which the bank's app opens a page. It is removed from the URL at once,
 * before the router or the browser's history can store it.
 */
const ticket = readTicketFromUrl()
if (ticket) history.replaceState(null, '', location.pathname + location.search)
// If the bank's app reuses its web view, a new ticket changes only the URL fragment, so reload the
// page to use it.
addEventListener('hashchange', () => readTicketFromUrl() && location.reload())

export const isFromApp = !!ticket
/** The error message if the ticket did not open a session. */
export const ticketRefusal = ref('')

const postToPhoneApi = (path: string, body: object) =>
  fetch(`/phone/api/${path}`, { method: 'POST', body: JSON.stringify(body) })

/**
 * Exchanges the ticket for a session. Load nothing before this resolves, because the browser may
 * still hold another person's cookie.
 */
export const signInWithTicket = async (): Promise<void> => {
  if (!ticket) return
  try {
    const answer = await postToPhoneApi('session', { ticket })
    if (answer.ok) return
    ticketRefusal.value = ((await answer.json()) as { detail: string }).detail
    await postToPhoneApi('session/end', {})
  } catch {
    ticketRefusal.value = '无法连接银行。请检查手机网络。'
  }
}
