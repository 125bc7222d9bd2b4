import { stripErrorCode } from './format'

const NAMES_SHOWN = 3

/**
 * Describes the refused items of a bulk action with one line for each reason, such as
 * "S1、S2 未提交：…". `outcome` says what did not happen to them.
 */
export const describeRefusals = (
  refusals: { reference: string; why: string }[],
  outcome: string,
): string[] => {
  const byReason = new Map<string, string[]>()
  for (const { reference, why } of refusals)
    byReason.set(why, [...(byReason.get(why) ?? []), reference])
  return [...byReason].map(([why, names]) => {
    const count = names.length > NAMES_SHOWN ? `等 ${names.length} 件` : ''
    return `${names.slice(0, NAMES_SHOWN).join('、')} ${count}${outcome}：${stripErrorCode(why)}`
  })
}
