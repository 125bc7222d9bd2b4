import { reactive } from 'vue'
import type { components } from '../../api/bank'
import { getDataOrThrow } from '../../common/client'
import { stripErrorCode } from '../../common/format'
import { bank } from '../api-client'
import { retryUntilCosigned } from '../suit/cosigning'
import type { ListedLoan } from './rows'

export interface LoanDraftOutcome {
  loan: ListedLoan
  /** An incomplete draft is stored, but a finding keeps it from the reviewer. */
  outcome: 'drafted' | 'incomplete' | 'stopped' | 'failed'
  why: string
  reference?: string
}

/** The state of bulk drafting. It is global, so that drafting continues on other pages. */
export const drafting = reactive({
  isRunning: false,
  /**
   * True while drafting waits for the courts to cosign new records. It then resumes automatically.
   */
  isWaiting: false,
  of: 0,
  results: [] as LoanDraftOutcome[],
})

/**
 * The number of loans drafted in one request. The loans of a request wait together for the courts'
 * cosignatures. The number is small, so that the progress bar keeps moving.
 */
const LOANS_PER_REQUEST = 10

const toDraftOutcome = (
  loan: ListedLoan,
  result?: components['schemas']['DraftResult'],
): LoanDraftOutcome => {
  if (!result) return { loan, outcome: 'stopped', why: '已无逾期未还款项' }
  const stop = result.findings?.find((finding) => finding.grade === 'stop')
  if (result.outcome === 'drafted' && stop)
    return { loan, outcome: 'incomplete', why: stop.words, reference: result.reference }
  const why = result.outcome === 'drafted' ? '' : (stop?.words ?? stripErrorCode(result.why))
  return { loan, outcome: result.outcome, why, reference: result.reference }
}

/**
 * Drafts a suit for each loan. A loan whose records still await the courts' cosignatures is retried
 * until they arrive.
 */
const draftSuitsOnceCosigned = async (
  loanIds: string[],
  overrideReasons?: Record<string, string>,
) => {
  const done: components['schemas']['DraftResult'][] = []
  let loans = loanIds
  await retryUntilCosigned(loanIds.join(' '), async () => {
    const { drafts } = await getDataOrThrow(
      bank.POST('/api/drafts', { body: { loans, decisions: overrideReasons } }),
    )
    done.push(...drafts.filter((row) => !row.waits))
    loans = drafts.filter((row) => row.waits).map((row) => row.id)
    drafting.isWaiting = loans.length > 0
    return { waits: drafting.isWaiting }
  }).finally(() => (drafting.isWaiting = false))
  return done
}

/**
 * Drafts a suit for each loan. `overrideReasons` maps the code of each screening problem that would
 * block a suit to the user's reason for suing anyway.
 */
export const draftSuitsForLoans = async (
  loans: ListedLoan[],
  overrideReasons?: Record<string, string>,
): Promise<LoanDraftOutcome[]> => {
  drafting.isRunning = true
  drafting.of = loans.length
  drafting.results = []
  for (let at = 0; at < loans.length; at += LOANS_PER_REQUEST) {
    const group = loans.slice(at, at + LOANS_PER_REQUEST)
    const ids = group.map((loan) => loan.id)
    try {
      const drafts = await draftSuitsOnceCosigned(ids, overrideReasons)
      for (const loan of group)
        drafting.results.push(
          toDraftOutcome(
            loan,
            drafts.find((row) => row.id === loan.id),
          ),
        )
    } catch (refused) {
      const why = (refused as Error).message
      for (const loan of group) drafting.results.push({ loan, outcome: 'failed', why })
    }
  }
  drafting.isRunning = false
  return drafting.results
}
