import { reactive } from 'vue'
import type { components } from '../../api/bank'
import { getDataOrThrow } from '../../common/client'
import { stripErrorCode } from '../../common/format'
import { bank } from '../client'
import { whenCosigned } from '../suit/cosigning'
import type { Loan } from './rows'

export interface Drafted {
  loan: Loan
  outcome: 'drafted' | 'stopped' | 'failed'
  why: string
  reference?: string
}

/** The state of bulk drafting. It is global, so that drafting continues on other pages. */
export const drafting = reactive({
  isRunning: false,
  /** Waiting for the courts to cosign some records. Drafting then resumes automatically. */
  isWaiting: false,
  of: 0,
  results: [] as Drafted[],
})

/**
 * The number of loans drafted in one request. They share one wait for the courts' cosignatures, and
 * the group is small enough for progress to stay visible.
 */
const GROUP = 10

const outcomeOf = (loan: Loan, row?: components['schemas']['DraftResult']): Drafted => {
  if (!row) return { loan, outcome: 'stopped', why: '已无逾期未还款项' }
  const stop = row.findings?.find((finding) => finding.grade === 'stop')
  const why = row.outcome === 'drafted' ? '' : (stop?.words ?? stripErrorCode(row.why))
  return { loan, outcome: row.outcome, why, reference: row.reference }
}

/** Drafts the loans, and retries those that only wait for cosignatures until none is left. */
const draftWhenSigned = async (ids: string[], decisions?: Record<string, string>) => {
  const done: components['schemas']['DraftResult'][] = []
  let loans = ids
  await whenCosigned(ids.join(' '), async () => {
    const { drafts } = await getDataOrThrow(
      bank.POST('/api/drafts', { body: { loans, decisions } }),
    )
    done.push(...drafts.filter((row) => !row.waits))
    loans = drafts.filter((row) => row.waits).map((row) => row.id)
    drafting.isWaiting = loans.length > 0
    return { waits: drafting.isWaiting }
  }).finally(() => (drafting.isWaiting = false))
  return done
}

/**
 * Drafts suits for the loans. `decisions` maps a blocking result's code to the reason to override
 * it.
 */
export const draft = async (
  loans: Loan[],
  decisions?: Record<string, string>,
): Promise<Drafted[]> => {
  drafting.isRunning = true
  drafting.of = loans.length
  drafting.results = []
  for (let at = 0; at < loans.length; at += GROUP) {
    const group = loans.slice(at, at + GROUP)
    const ids = group.map((loan) => loan.id)
    try {
      const drafts = await draftWhenSigned(ids, decisions)
      for (const loan of group)
        drafting.results.push(
          outcomeOf(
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
