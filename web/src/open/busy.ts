export const TOO_MANY = '现在访问的人太多。请等一分钟再试。'

/** The sentence of a server or gateway that has too many requests; '' for any other answer. */
export const busySentence = (answer?: { error?: unknown; response: Response }): string => {
  if (answer?.response.status !== 429) return ''
  const said = answer.error as { detail?: string } | undefined
  return said?.detail ?? TOO_MANY
}

/** Carries that sentence out of a step that has no page of its own. */
export class Busy extends Error {}
