export const TOO_MANY = '现在访问的人太多。请等一分钟再试。'

/** Returns the message of a 429 response from the server or a gateway, and '' for any other. */
export const rateLimitMessage = (answer?: { error?: unknown; response: Response }): string => {
  if (answer?.response.status !== 429) return ''
  const said = answer.error as { detail?: string } | undefined
  return said?.detail ?? TOO_MANY
}

/** An error whose message is the text from `rateLimitMessage`. */
export class ServerBusyError extends Error {}
