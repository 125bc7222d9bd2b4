import { dayOf, left, monthDay, yuan } from '../common/format'
import type { MySuit } from './words'

/** What must not be missed, with its day. */
export interface Must {
  what: string
  on: string
  left: string
  where?: string
}
/** How a suit stands for this person, in everyday words. */
export interface Stage {
  answer: string
  says: string
  musts: Must[]
}
/** What the words are made of; the first screen and the suit's page both have it. */
export type Facts = Pick<MySuit, 'standing' | 'answer_by' | 'has_one_day' | 'total'> & {
  /** “起诉了您的…”. */
  sued: string
}
type Standing = MySuit['standing']

/** The court's status does not say who has to pay what. So only what holds for all defendants is put
 * into other words, and nobody is told that he need not pay. */
const judgmentOf = (f: Facts): string => {
  const text = f.standing.judgment
  if (text === '支持原告全部诉讼请求')
    return `法院支持了银行的全部请求：还 ${yuan(f.total)} 元，另加以后的利息。`
  if (text === '驳回上诉，维持原判') return '上级法院没有改，原来的判决算数。'
  return `${text ? `法院写的是“${text}”。` : ''}您要不要还、还多少，请看判决书。`
}

const ENDS: Record<string, [answer: string, says: string]> = {
  paid: ['强制执行结束了', '法院说，判决要还的已经执行完毕。'],
  none: ['强制执行暂时停了', '欠的钱还要还。发现财产以后，法院可以恢复执行。'],
  withdrawn: ['银行撤回了执行申请', '没有还的钱，银行还可以再申请执行。'],
}

type LastDay = Standing['last_days'][number]
const DUTIES: Record<LastDay['code'], string> = {
  answer: '请在这天以前答复法院',
  jurisdiction: '认为不该由这家法院审，请在这天以前提出',
  jurisdiction_appeal: '对由哪家法院审的裁定不服，请在这天以前上诉',
  appeal: '不服，请在这天以前上诉',
  appeal_answer: '有人上诉了，您有话要说，请在这天以前答复法院',
  perform: '判决要您还的，请在这天以前还',
}

/** An older court does not say whom it has served. Then the list has no row of his, and the day
 * holds for all. */
const lastDaysOf = (f: Facts): Pick<LastDay, 'code' | 'last'>[] => {
  const { last_days, may_answer } = f.standing
  const isUnlisted = may_answer && f.has_one_day && !last_days.some((d) => d.code === 'answer')
  return isUnlisted ? [{ code: 'answer', last: f.answer_by }, ...last_days] : last_days
}

const mustsOf = (f: Facts, today: string): Must[] => {
  const { hearing, stage } = f.standing
  const by = (what: string, day: string): Must => ({
    what,
    on: dayOf(today, day),
    left: left(today, day),
  })
  const musts: Must[] = []
  if (stage === 'hearing' && hearing?.at) {
    const must = by('请到庭', hearing.at.slice(0, 10))
    const where = `${hearing.room ?? '地点请看传票'}，带身份证`
    musts.push({ ...must, on: `${must.on} ${hearing.at.slice(11, 16)}`, where })
  }
  // Answer and objection mostly end on one day, and one box for both is easier to read.
  const days = lastDaysOf(f)
  const dayOfCode = (code: LastDay['code']) => days.find((d) => d.code === code)?.last
  const isOneDay = dayOfCode('answer') === dayOfCode('jurisdiction')
  for (const { code, last } of days) {
    if (code === 'jurisdiction' && isOneDay) continue
    const isAgreed = code === 'perform' && stage === 'mediated'
    const must = by(isAgreed ? '调解书要您还的，请在这天以前还' : DUTIES[code], last)
    if (code === 'answer' && isOneDay) must.where = '认为不该由这家法院审，也在这天以前提出'
    musts.push(must)
  }
  return musts
}

const wordsOf = (f: Facts, today: string): [answer: string, says: string] => {
  const s = f.standing
  const on = s.since ? ` ${monthDay(s.since)}` : ''
  const asked = `要求还 ${yuan(f.total)} 元。`
  const toAnswer =
    s.may_answer && !f.has_one_day ? '从收到起诉状的第二天起，请在 15 天以内答复法院。' : ''
  const served = s.served_on ? `法院记的送达日是 ${monthDay(s.served_on)}。` : ''
  const hearing = s.hearing?.at ? dayOf(today, s.hearing.at.slice(0, 10)) : ''
  const again = '欠的钱没有因此免掉，银行还可以再起诉。'
  const words: Record<Standing['stage'], [string, string]> = {
    served: [`银行${f.sued}`, asked + served + toAnswer],
    waiting: [`银行${f.sued}`, `${asked}书面答复的期限过了，开庭时您仍然可以到场说明。`],
    hearing: [
      hearing ? `${hearing}开庭` : '法院定了开庭',
      `银行${f.sued}，${asked}${hearing ? '' : '开庭的时间请看传票。'}${toAnswer}`,
    ],
    heard: ['在等法院的结果', `开庭定在 ${hearing}，这里还没有收到结果。`],
    judged: ['法院已经判决', `${judgmentOf(f)}不服，请在收到判决书以后 15 天以内上诉。`],
    may_appeal: ['法院已经判决', judgmentOf(f)],
    past_appeal: ['法院已经判决', `${judgmentOf(f)}按法院的记录，您已经不能上诉；有疑问请问法院。`],
    appealed: ['有人上诉了，判决还没有生效', '上级法院会再审理一次，请留意法院的通知。'],
    appeal_decided: ['上级法院作出了裁判', judgmentOf(f)],
    mediated: ['在法院调解成了', '请按调解书写的日子和金额办。不照办，银行可以申请强制执行。'],
    in_force: ['裁判已经生效', `${judgmentOf(f)}该还的不还，银行可以申请强制执行。`],
    enforced: [
      '法院正在强制执行',
      '该还没有还的人，法院可以冻结他的账户、查封他的财产。还不起，请主动向法院说清，商量分期。',
    ],
    enforcement_ended: ENDS[s.result ?? ''] ?? [
      '这一次强制执行结束了',
      '还欠不欠，请问法院或者贷款的支行。',
    ],
    concluded: ['法院登记了结案', '结果请看法院的文书，或者拨 12368 问。'],
    withdrawn: ['银行撤诉了', `法院${on}准许。没有还清的，银行还可以再起诉。`],
    deemed_withdrawn: ['法院按撤诉处理了', again],
    dropped: ['银行不再在这件诉讼里告您', again],
    dismissed: ['法院驳回了银行的起诉', '这不是说不用还。银行可以上诉，或者再起诉。'],
  }
  return words[s.stage]
}

export const stageOf = (f: Facts, today: string): Stage => {
  const [answer, says] = wordsOf(f, today)
  return { answer, says, musts: mustsOf(f, today) }
}

/** Nothing is decided yet: the claim can still be answered, paid or settled. */
export const isUndecided = (s: Standing): boolean =>
  ['served', 'waiting', 'hearing', 'heard'].includes(s.stage)
