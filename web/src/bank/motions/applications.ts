import { getBlob, getDataOrThrow } from '../../common/client'
import { bank } from '../api-client'
import type { PackageKind } from '../suits/packages'
import { awaitsEnforcement, type SuitListRow } from '../suits/rows'
import { sendAction } from '../ui/send-action'
import { askedFields, type FilesByField, type PageAction, type Values } from '../ui/types'
import { motionApiUrl, type Motion } from './motions'

/** The steps of one suit's paper for the enforcing court, for runs over many (suits/case-run.ts). */

export interface Paper {
  kind: Motion['kind']
  /** Its name on buttons, its name in a sentence, and that of its download. */
  title: string
  name: string
  papers: string
  downloadButton: string
  /** Whether a case needs it, and what is said of one that does not. */
  isDue: (row: SuitListRow) => boolean
  notDue: string
  /** The rows of a selection that take part. */
  takesPart: (row: SuitListRow) => boolean
  stateOf: (row: SuitListRow) => string | undefined
}
export const APPLICATION: Paper = {
  kind: 'enforcement',
  title: '执行申请书',
  name: '申请书',
  papers: '执行材料',
  downloadButton: '下载执行材料',
  isDue: awaitsEnforcement,
  notDue: '不在待申请执行阶段：请在案件页办理',
  // Other decided cases take part, so that each says why it cannot be enforced yet.
  takesPart: ({ view }) => view === 'judged',
  stateOf: ({ suit }) => suit?.application,
}
const needsStatement = ({ suit }: SuitListRow) => !!(suit?.is_untold || suit?.statement)
export const STATEMENT: Paper = {
  kind: 'enforcement_statement',
  title: '履行情况说明',
  name: '说明',
  papers: '履行情况说明',
  downloadButton: '下载履行情况说明',
  isDue: needsStatement,
  notDue: '没有待告知法院的变动',
  takesPart: needsStatement,
  stateOf: ({ suit }) => suit?.statement,
}
export const PAPERS = [APPLICATION, STATEMENT]

const UNFILED = ['draft', 'review', 'returned', 'approved', 'sending', 'untaken']
export const isApproved = (state?: string): boolean => state === 'approved' || state === 'untaken'

export const isUnfiled = ({ state }: Motion): boolean => UNFILED.includes(state)

const readApplication = async (id: string, paper: Paper) => {
  const { motions, offers } = await getDataOrThrow(
    bank.GET('/api/suits/{id}/motions', { params: { path: { id } } }),
  )
  const offer = offers.find(({ kind }) => kind === paper.kind)
  return {
    motion: motions.find((one) => one.kind === paper.kind && isUnfiled(one)),
    offer,
    name: paper.name,
    covered: offer?.drafted_with && `同案合同 ${offer.drafted_with} 的${paper.name}已包括本笔贷款`,
  }
}
type Application = Awaited<ReturnType<typeof readApplication>>

/** Sends the action at once. The server refuses it if the motion was redrafted meanwhile. */
const sendMotionAction = async (
  motion: Motion,
  key: string,
  values?: Values,
  files?: FilesByField,
): Promise<Motion> => {
  const action = { key, name: '', with: { version: motion.version } }
  return (await sendAction<{ motion: Motion }>(motionApiUrl(motion), action, values, files)).motion
}

/** Approves at once a motion whose warnings the reviewer has confirmed. */
export const approveConfirmed = async (motion: Motion): Promise<void> => {
  const action = { key: 'approve', name: '', with: { version: motion.version, confirm: true } }
  await sendAction(motionApiUrl(motion), action)
}

/** A question that has no known answer is for the officer, beside the paper. */
const knownAnswers = ({ fields = [] }: PageAction): Values => {
  const known = Object.fromEntries(fields.map(({ key, known }) => [key, known ?? '']))
  const open = askedFields(fields, known).filter(({ key, optional }) => !optional && !known[key])
  if (open.length) throw new Error(`请在案件页起草，并填写“${open[0]!.label}”`)
  return known
}

/** The story begins with the newest step. */
const isDownloaded = ({ story }: Motion) =>
  story.find(({ code }) => code === 'downloaded' || code === 'drafted')?.code === 'downloaded'

/** The court may have a downloaded application, and a new version would replace its text. */
const refuseIfOutdatedAfterDownload = (name: string, motion?: Motion) => {
  if (motion?.outdated && isDownloaded(motion))
    throw new Error(
      `${name}下载后已过时：已提交法院的，请在案件页登记；尚未提交的，请在案件页重新起草`,
    )
}

const draftAnew = (name: string, motion: Motion) => {
  refuseIfOutdatedAfterDownload(name, motion)
  const redraft = motion.acts.find(({ key }) => key === 'draft')
  if (!redraft) throw new Error(motion.outdated)
  return sendMotionAction(motion, 'draft', knownAnswers(redraft))
}

/**
 * Drafts the paper, or an outdated one again, and submits it for review. A case that does not need
 * it only says why: the bank may have decided not to enforce it.
 */
export const draftApplication = async (row: SuitListRow, paper: Paper): Promise<string | void> => {
  const suit = row.key
  const { motion, offer, covered, name } = await readApplication(suit, paper)
  if (!paper.isDue(row)) throw new Error(offer?.why ?? paper.notDue)
  if (motion?.state === 'returned') throw new Error(`已退回，请在案件页修改：${motion.note ?? ''}`)
  if (motion && !motion.outdated && motion.state !== 'draft') return `${name}${motion.label}`
  if (motion)
    return void (await sendMotionAction(
      motion.outdated ? await draftAnew(name, motion) : motion,
      'submit',
    ))
  if (covered) return covered
  if (!offer?.act) throw new Error(offer?.why ?? '无法起草：请在案件页办理')
  const url = `/api/suits/${suit}/motions`
  const drafted = await sendAction<{ motion: Motion }>(url, offer.act, knownAnswers(offer.act))
  await sendMotionAction(drafted.motion, 'submit')
}

const approvedMotion = ({ motion, offer, covered, name }: Application): Motion => {
  if (!motion) throw new Error(covered || (offer?.why ?? `尚未起草${name}`))
  if (!isApproved(motion.state)) throw new Error(`${name}当前状态为“${motion.label}”`)
  if (motion.outdated) throw new Error(motion.outdated)
  return motion
}

export const packageOf = (paper: Paper): PackageKind => ({
  name: paper.papers,
  button: paper.downloadButton,
  fetch: async (suit, batch) => {
    const motion = approvedMotion(await readApplication(suit, paper))
    return getBlob(`${motionApiUrl(motion)}/package`, { method: 'POST', body: '{}' }, batch)
  },
})

/**
 * The entry ends the deadline for enforcement. An application that was approved only after the
 * download never went to the court, so it must not be entered with the others.
 */
export const handInApplication = async (
  { key: suit }: SuitListRow,
  paper: Paper,
  values: Values,
  files: FilesByField,
): Promise<string | void> => {
  const application = await readApplication(suit, paper)
  if (!application.motion && application.covered) return application.covered
  refuseIfOutdatedAfterDownload(paper.name, application.motion)
  const motion = approvedMotion(application)
  if (!isDownloaded(motion))
    throw new Error(`尚未下载${paper.papers}：确已提交法院的，请在案件页登记`)
  await sendMotionAction(motion, 'counter', values, files)
}

export const sendApplicationOnline = async (
  { key: suit }: SuitListRow,
  paper: Paper,
): Promise<string | void> => {
  const application = await readApplication(suit, paper)
  if (application.motion?.state === 'sending') return `${paper.name}${application.motion.label}`
  if (!application.motion && application.covered) return application.covered
  await sendMotionAction(approvedMotion(application), 'file')
}
