import { reactive } from 'vue'
import { casePagePath } from '../cases/case-actions'
import type { CaseKey } from '../defendants/defendant-actions'

/**
 * The page paths of the loaded cases for which the user's court is the appellate court. They are
 * remembered here because a case's URL does not show this.
 */
const appealedCasePaths = reactive(new Set<string>())

export const rememberIfCaseIsOnAppeal = (courtCase: CaseKey & { is_above?: boolean }): void => {
  if (courtCase.is_above) appealedCasePaths.add(casePagePath(courtCase))
  else appealedCasePaths.delete(casePagePath(courtCase))
}

/**
 * Returns the path that selects the menu entry and the help chapter. All pages of a case on appeal
 * at this court belong to the entry 二审案件 (second-instance cases).
 */
export const menuEntryPathForPage = (pagePath: string): string => {
  const [, name] = /^\/(?:cases|filings)(\/[^/]+\/[^/]+)/.exec(pagePath) ?? []
  return name && appealedCasePaths.has(`/cases${name}`) ? '/appeals' : pagePath
}
