import type { components } from '../../api/court'
import { getDataOrThrow } from '../../common/client'
import { recordingDelayBadge } from '../../common/recording-time'
import { longDate, formatYuan } from '../../common/format'
import type { Tone } from '../../common/StatusBadge.vue'
import { court } from '../client'
import type { CasePath } from '../defendants/defendants'

/** Types and helpers shared by a contested case's page and its printed sheet. */
type Schemas = components['schemas']
export type Contest = Schemas['Contest']
export type Issue = Schemas['Issue']
export type ContestExhibit = Schemas['ContestExhibit']
export type JudicialFindingRequest = Schemas['FindingOrder']
export type Liability = Schemas['Liability']
export type RuledRepayment = Schemas['RuledRepayment']

/** The id of the panel on the page 争议焦点 in which the judge rules on recorded repayments. */
export const REPAYMENTS_PANEL = 'recorded-repayments'
/**
 * Returns the ID of the panel on the disputed-issues page (争议焦点) in which the judge can resolve
 * this obstacle to judgment, if there is one.
 */
export const panelForObstacle = ({ code, issue }: Schemas['TrialObstacle']): string | undefined =>
  code === 'repayment' ? REPAYMENTS_PANEL : issue

export const RESULTS = { proved: '予以认定', partly: '部分认定', not_proved: '不予认定' }
export const LIABILITIES = {
  debtor: '承担还款责任',
  joint: '承担连带责任',
  general: '承担一般保证责任',
  limited: '以担保物或遗产为限承担责任',
  none: '不承担责任',
}

export const loadContest = (path: CasePath): Promise<Contest> =>
  getDataOrThrow(court.GET('/api/cases/{organisation}/{reference}/contest', { params: { path } }))

export const sendFinding = (
  { organisation, reference }: CasePath,
  body: JudicialFindingRequest,
): Promise<Contest> =>
  getDataOrThrow(
    court.POST('/api/cases/{organisation}/{reference}/findings', {
      params: { path: { organisation, reference } },
      body,
    }),
  )

export const issuesWith = (contest: Contest | undefined, stance: Issue['stance']): Issue[] =>
  contest?.issues.filter((issue) => issue.stance === stance) ?? []

type Opinion = Issue['opinions'][number]
const admissionLines = ({ admissions }: Opinion): string[] =>
  admissions?.length ? [`对${admissions.join('、')}无异议`] : []
const silenceText = (opinion: Opinion): string =>
  [...admissionLines(opinion), opinion.silence].join('，其余各项')

const claimedRepaymentLine = ({ on, amount, is_recorded }: Schemas['Repayment']): string =>
  `称${longDate(on)}另还款 ${formatYuan(amount)} 元${is_recorded ? '（原告的记录中有同日同额的还款）' : ''}`

export const opinionLines = (opinion: Opinion): string[] => {
  if (opinion.stance === 'agrees') return ['无异议']
  if (opinion.stance === 'silent') return [silenceText(opinion)]
  return [
    ...opinion.objections.map(({ what, text }) => `对${what}有异议${text && `：${text}`}`),
    ...(opinion.repayments ?? []).map(claimedRepaymentLine),
    ...admissionLines(opinion),
  ]
}

/** Lists the defendants who have not taken a position on this issue, each with the reason. */
export const silentDefendantsText = (issue: Issue): string =>
  issue.opinions
    .filter((o) => o.silence)
    .map((o) => `${o.name}：${silenceText(o)}`)
    .join('；')

/**
 * An exhibit's badge. A defendant's file is recorded on submission, so no delay is shown for it.
 */
export const exhibitMark = (x: ContestExhibit): { tone: Tone; short: string } => {
  if (x.is_kept && x.fixing?.fixed)
    return { tone: 'wait', short: `${longDate(x.fixing.fixed)}留存` }
  if (x.fixing)
    return x.defendant ? { tone: 'wait', short: '提交后存证' } : recordingDelayBadge(x.fixing)
  const tones: Record<string, Tone> = { uncertified: 'warn', pending: 'info' }
  return { tone: tones[x.result] ?? 'bad', short: x.result_label }
}
