import type { components } from '../../api/court'
import { getDataOrThrow } from '../../common/client'
import { recordingDelayBadge } from '../../common/recording-time'
import { longDate, formatYuan } from '../../common/format'
import type { Tone } from '../../common/StatusBadge.vue'
import { court } from '../client'
import type { CaseKey } from '../defendants/defendant-actions'

/** This module has the types and helpers for a case's disputed-issues page and its printout. */
type ApiSchemas = components['schemas']
export type CaseDispute = ApiSchemas['Contest']
export type DisputeIssue = ApiSchemas['Issue']
export type DisputeExhibit = ApiSchemas['ContestExhibit']
export type JudicialFindingRequest = ApiSchemas['FindingOrder']
export type DefendantLiability = ApiSchemas['Liability']
export type RepaymentWithRuling = ApiSchemas['RuledRepayment']

/**
 * The HTML ID of the panel on the disputed-issues page in which the judge rules on the repayments
 * in the plaintiff's records.
 */
export const REPAYMENTS_PANEL_ID = 'recorded-repayments'
/**
 * Returns the ID of the panel on the disputed-issues page (争议焦点) in which the judge can resolve
 * this obstacle to judgment, if there is one.
 */
export const panelIdForJudgmentObstacle = ({
  code,
  issue,
}: ApiSchemas['TrialObstacle']): string | undefined =>
  code === 'repayment' ? REPAYMENTS_PANEL_ID : issue

export const FINDING_RESULTS = { proved: '予以认定', partly: '部分认定', not_proved: '不予认定' }
export const LIABILITIES = {
  debtor: '承担还款责任',
  joint: '承担连带责任',
  general: '承担一般保证责任',
  limited: '以担保物或遗产为限承担责任',
  none: '不承担责任',
}

export const loadCaseDispute = (path: CaseKey): Promise<CaseDispute> =>
  getDataOrThrow(court.GET('/api/cases/{organisation}/{reference}/contest', { params: { path } }))

export const sendJudicialFinding = (
  { organisation, reference }: CaseKey,
  body: JudicialFindingRequest,
): Promise<CaseDispute> =>
  getDataOrThrow(
    court.POST('/api/cases/{organisation}/{reference}/findings', {
      params: { path: { organisation, reference } },
      body,
    }),
  )

export const issuesWithDefendantStance = (
  dispute: CaseDispute | undefined,
  stance: DisputeIssue['stance'],
): DisputeIssue[] => dispute?.issues.filter((issue) => issue.stance === stance) ?? []

type DefendantOpinion = DisputeIssue['opinions'][number]
const describeAdmittedFacts = ({ admissions }: DefendantOpinion): string[] =>
  admissions?.length ? [`对${admissions.join('、')}无异议`] : []
const describeDefendantSilence = (opinion: DefendantOpinion): string =>
  [...describeAdmittedFacts(opinion), opinion.silence].join('，其余各项')

const describeClaimedRepayment = ({ on, amount, is_recorded }: ApiSchemas['Repayment']): string =>
  `称${longDate(on)}另还款 ${formatYuan(amount)} 元${is_recorded ? '（原告的记录中有同日同额的还款）' : ''}`

export const describeDefendantOpinion = (opinion: DefendantOpinion): string[] => {
  if (opinion.stance === 'agrees') return ['无异议']
  if (opinion.stance === 'silent') return [describeDefendantSilence(opinion)]
  return [
    ...opinion.objections.map(({ what, text }) => `对${what}有异议${text && `：${text}`}`),
    ...(opinion.repayments ?? []).map(describeClaimedRepayment),
    ...describeAdmittedFacts(opinion),
  ]
}

/** Lists the defendants who have not taken a position on this issue, each with the reason. */
export const describeSilentDefendants = (issue: DisputeIssue): string =>
  issue.opinions
    .filter((o) => o.silence)
    .map((o) => `${o.name}：${describeDefendantSilence(o)}`)
    .join('；')

/**
 * Returns the badge for an exhibit's verification result. It normally shows how long after the
 * event the exhibit was recorded as evidence. A defendant's file is recorded only when it is
 * submitted, so its badge shows no delay.
 */
export const exhibitVerificationBadge = (
  exhibit: DisputeExhibit,
): { tone: Tone; short: string } => {
  if (exhibit.is_kept && exhibit.fixing?.fixed)
    return { tone: 'wait', short: `${longDate(exhibit.fixing.fixed)}留存` }
  if (exhibit.fixing)
    return exhibit.defendant
      ? { tone: 'wait', short: '提交后存证' }
      : recordingDelayBadge(exhibit.fixing)
  const tones: Record<string, Tone> = { uncertified: 'warn', pending: 'info' }
  return { tone: tones[exhibit.result] ?? 'bad', short: exhibit.result_label }
}

/** What the checks cannot prove of an issue, apart from the caveats that the page states once. */
export const describeUnproved = ({ verification: { unproved, caveats } }: DisputeIssue): string =>
  unproved.filter((phrase) => !caveats?.includes(phrase)).join('；')
