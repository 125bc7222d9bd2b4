import { reactive } from 'vue'
import type { ApiError } from '../../common/client'

export const CASES_MAX = 200
/** These refusals concern the user or the connection, so every further case would get them too. */
export const ENDS_BATCH = ['reason', 'code', 'training', 'role', 'offline']

/** A case of a run. `key` is its suit's reference. */
export interface RunCase {
  key: string
  borrower: string
}

/** One step for many cases. The state is global, so that the run continues on other pages. */
export const caseRun = reactive({
  isRunning: false,
  /** The step's verb, such as 批准. It is empty while there is nothing to report. */
  verb: '',
  of: 0,
  done: 0,
  /** The cases that needed no step of their own, and those that were refused. */
  skipped: [] as (RunCase & { why: string })[],
  refused: [] as (RunCase & { why: string })[],
})

/**
 * Takes the step for one case after another, through the routes of a single case, so that each
 * keeps its checks. `step` throws a refusal, or returns why the case needs no step.
 */
export const runForCases = async <Case extends RunCase>(
  verb: string,
  cases: Case[],
  step: (one: Case) => Promise<string | void>,
): Promise<void> => {
  if (caseRun.isRunning) return
  Object.assign(caseRun, { isRunning: true, verb, of: cases.length, done: 0 })
  Object.assign(caseRun, { skipped: [], refused: [] })
  let ending: ApiError | undefined
  for (const one of cases) {
    const { key, borrower } = one
    try {
      const why = await (ending ? Promise.reject(ending) : step(one))
      if (why) caseRun.skipped.push({ key, borrower, why })
      else caseRun.done++
    } catch (thrown) {
      const refusal = thrown as ApiError
      caseRun.refused.push({ key, borrower, why: refusal.message })
      if (ENDS_BATCH.includes(refusal.code)) ending = refusal
    }
  }
  caseRun.isRunning = false
}

export const forgetCaseRun = (): void => {
  if (!caseRun.isRunning) caseRun.verb = ''
}
