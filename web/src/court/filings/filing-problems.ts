import { monthDay } from '../../common/format'
import type { Exhibit, FilingReviewData } from './filing-review'

const failedOrDoubtfulChecks = (filing: FilingReviewData) =>
  ['bad', 'warn'].flatMap((tone) => filing.checks.filter((check) => check.tone === tone))

/** Wraps a document's name in Chinese title marks (《》), unless the name already has them. */
const wrapInChineseTitleMarks = (name = ''): string => (name.includes('《') ? name : `《${name}》`)

/** Returns the problem with an item of evidence, or ''. An import alone is none. */
const describeExhibitProblem = (item: Exhibit): string => {
  const isUnaltered = /^(matches|late)$/.test(item.result)
  if (isUnaltered && item.fixing)
    return item.fixing.tone === 'warn' && !item.fixing.is_imported ? item.fixing.short : ''
  return item.result === 'matches' ? '' : item.result_label
}

/**
 * Returns the problems that weigh against registering a filing, one on each line: failed or
 * doubtful checks, evidence that is altered, late or unchecked, and supplements that are still
 * missing.
 */
export const describeFilingProblems = (filing: FilingReviewData): string[] => {
  const checks = failedOrDoubtfulChecks(filing)
  const items = filing.evidence.filter(
    (item) =>
      describeExhibitProblem(item) && !checks.some((c) => c.at === `/evidence/${item.number}`),
  )
  const due = filing.supplement
  const lines = [
    ...checks.map((check) => `${check.what}：${check.says}`),
    ...items.map(
      (item) =>
        `证据 ${item.number}${wrapInChineseTitleMarks(item.name)}：${describeExhibitProblem(item)}`,
    ),
    ...(filing.asked?.items ?? [])
      .filter((item) => item.result !== 'came')
      .map((item) => `要求补正的“${item.what}”：${item.says}`),
    ...(due ? [`要求补正的 ${due.reasons.length} 项尚未提交，期限至${monthDay(due.due_by)}`] : []),
  ]
  // If no specific problem was found but the review's summary is a warning, return that summary, so
  // that the clerk must still confirm the registration.
  return lines.length || !/warn|bad/.test(filing.heading.tone) ? lines : [filing.heading.says]
}
