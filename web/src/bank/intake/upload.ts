import { reactive } from 'vue'
import type { components } from '../../api/bank'
import { ApiError, toApiError, getDataOrThrow } from '../../common/client'
import { waitIfDatabaseOutage } from '../../common/database-outage'
import { askToSignIn, session, signInRequirements } from '../../common/session'
import { bank } from '../client'
import { findFault, incompleteFilesMessage, nameOf, classifyFiles, type ChosenFiles } from './files'

type BatchPreview = components['schemas']['BatchLook']
export type BatchFilePreview = { name: string; look: BatchPreview }

/**
 * The state of the upload. It is global, so that it survives leaving the page. `looks` has the
 * interpretations of files that await the user's confirmation. `unknown` has the files whose kind
 * the user must choose, because their names do not show it.
 */
export const sending = reactive({
  name: '',
  sent: 0,
  size: 0,
  why: '',
  left: '',
  looks: [] as BatchFilePreview[],
  unknown: [] as { name: string; begins: string }[],
})
let request: XMLHttpRequest | undefined
let isStopped = false

export const isSending = (): boolean => sending.name !== ''
export const stopSending = (): void => {
  isStopped = true
  request?.abort()
}

/** Uploads a file with XMLHttpRequest, because fetch reports no upload progress. */
const post = (url: string, file: File): Promise<XMLHttpRequest> =>
  new Promise((done, failed) => {
    const before = sending.sent
    const offline = () =>
      failed(new ApiError(0, 'offline', '上传中断，未接收任何数据。请重新选择文件。'))
    const r = (request = new XMLHttpRequest())
    r.open('POST', url)
    r.responseType = 'json' // a gateway's error page gives null
    r.setRequestHeader('Content-Type', 'application/octet-stream')
    r.setRequestHeader('X-Csrf-Token', session.value?.csrf ?? '')
    r.upload.onprogress = (event) => (sending.sent = before + event.loaded)
    r.onload = () => done(r)
    r.onerror = offline
    r.onabort = offline
    r.send(file)
  })

const sendFile = async (file: File, query: Record<string, string>): Promise<void> => {
  const before = sending.sent
  sending.name = nameOf(file)
  for (;;) {
    if (isStopped) throw new ApiError(0, 'stopped', '已停止上传，未接收任何数据。')
    const answer = await post(`/api/intake/files?${new URLSearchParams(query)}`, file)
    sending.sent = before + (answer.status === 200 ? file.size : 0)
    if (answer.status === 200) return
    if (answer.status === 401) {
      signInRequirements.value = answer.response ?? {}
      await askToSignIn()
      continue
    }
    if (await waitIfDatabaseOutage(answer.response)) continue
    throw toApiError(answer.status, answer.response, '上传失败，请稍后重试。')
  }
}

/** Whether reading the file skips leading rows or some columns, or applies a unit to amounts. */
const isInterpreted = ({ read_as }: BatchPreview): boolean =>
  !!read_as &&
  ((read_as.header_line ?? 1) > 1 ||
    read_as.passed_over.length > 0 ||
    read_as.sums.some((s) => s.unit !== null))

let answer: (isMeant: boolean) => void = () => undefined
/** Resumes an upload that waits for the user to confirm its files' kinds or interpretation. */
export const answerUploadQuestion = (isMeant: boolean): void => answer(isMeant)

/** Asks the user to confirm how the files are interpreted, because records can never be deleted. */
const confirmInterpretation = async (
  upload: string,
  batches: { number: number; name: string }[],
) => {
  const body = { upload, batches }
  const { readings } = await getDataOrThrow(bank.POST('/api/intake/readings', { body }))
  sending.looks = readings.flatMap((look, i) =>
    look && isInterpreted(look) ? [{ name: batches[i]?.name ?? '', look }] : [],
  )
  if (sending.looks.length === 0) return
  const isMeant = await new Promise<boolean>((done) => (answer = done))
  if (!isMeant)
    throw new ApiError(0, 'stopped', '已取消登记，未接收任何数据。请修改文件后重新提交。')
}

/**
 * Returns each file with a name that shows its kind, and with the batch that it corrects, if any.
 * Asks the user for any kind that the server cannot recognise.
 */
const askFileKinds = async (names: string[]) => {
  const { files } = await getDataOrThrow(bank.POST('/api/intake/names', { body: { names } }))
  sending.unknown = names.filter((_, i) => !files[i]?.name).map((name) => ({ name, begins: '' }))
  if (sending.unknown.length > 0 && !(await new Promise<boolean>((done) => (answer = done))))
    throw new ApiError(0, 'stopped', '已取消登记，未接收任何数据。')
  const told = sending.unknown.splice(0).map(({ name, begins }) => `${begins}_${name}`)
  return files.map((file) => ({ ...file, name: file.name ?? told.shift() ?? '' }))
}

const sendAll = async ({ batches, originals }: ChosenFiles, mends?: number): Promise<number[]> => {
  const own = batches.map(({ file }) => nameOf(file))
  const known = mends ? own.map((name) => ({ name })) : await askFileKinds(own)
  const { upload } = await getDataOrThrow(bank.POST('/api/intake/uploads'))
  for (const [i, { file, control }] of batches.entries()) {
    const number = `${i + 1}`
    await sendFile(file, { upload, part: 'rows', number })
    if (control) await sendFile(control, { upload, part: 'control', number })
  }
  for (const file of originals)
    await sendFile(file, { upload, part: 'original', name: nameOf(file) })
  const names = known.map((file, i) => ({ ...file, number: i + 1 }))
  if (!mends) await confirmInterpretation(upload, names)
  const body = { upload, batches: names, ...(mends ? { mends } : {}) }
  return (await getDataOrThrow(bank.POST('/api/intake/batches', { body }))).batches
}

const preventUnload = (event: BeforeUnloadEvent) => event.preventDefault()

/** Uploads the files and returns the batch IDs. On failure, returns none and sets `sending.why`. */
export const send = async (files: File[], mends?: number): Promise<number[]> => {
  const chosen = classifyFiles(files)
  sending.why = findFault(chosen)
  sending.left = sending.why ? '' : incompleteFilesMessage(chosen.half)
  if (sending.why || isSending()) return []
  const all = [...chosen.batches.flatMap((b) => [b.file, b.control]), ...chosen.originals]
  Object.assign(sending, { name: '…', sent: 0, size: all.reduce((n, f) => n + (f?.size ?? 0), 0) })
  isStopped = false
  addEventListener('beforeunload', preventUnload)
  try {
    return await sendAll(chosen, mends)
  } catch (refused) {
    sending.why = (refused as Error).message
    return []
  } finally {
    sending.name = ''
    sending.looks = []
    sending.unknown = []
    removeEventListener('beforeunload', preventUnload)
  }
}
