import { reactive } from 'vue'
import type { components } from '../../api/bank'
import { ApiError, toApiError, getDataOrThrow } from '../../common/client'
import { waitIfDatabaseOutage } from '../../common/database-outage'
import { askToSignIn, session, signInRequirements } from '../../common/session'
import { bank } from '../api-client'
import {
  validateChosenFiles,
  incompleteFilesMessage,
  normalisedFileName,
  classifyUploadFiles,
  type ChosenFiles,
} from './file-selection'

type BatchPreview = components['schemas']['BatchLook']
export type BatchFilePreview = { name: string; preview: BatchPreview }

/**
 * The state of the upload. It is global, so that it survives leaving the page. `previews` shows how
 * files were parsed, for the user to confirm. `unknownFiles` lists the files whose kind the user
 * must choose, because their names do not show it.
 */
export const uploadState = reactive({
  name: '',
  sent: 0,
  size: 0,
  error: '',
  skippedMessage: '',
  previews: [] as BatchFilePreview[],
  unknownFiles: [] as { name: string; begins: string }[],
})
let request: XMLHttpRequest | undefined
let isStopped = false

export const isUploading = (): boolean => uploadState.name !== ''
export const cancelUpload = (): void => {
  isStopped = true
  request?.abort()
}

/** Uploads a file with XMLHttpRequest, because fetch reports no upload progress. */
const postFileWithProgress = (url: string, file: File): Promise<XMLHttpRequest> =>
  new Promise((done, failed) => {
    const before = uploadState.sent
    const offline = () =>
      failed(new ApiError(0, 'offline', '上传中断，未接收任何数据。请重新选择文件。'))
    const r = (request = new XMLHttpRequest())
    r.open('POST', url)
    r.responseType = 'json' // the response is null for a gateway's HTML error page
    r.setRequestHeader('Content-Type', 'application/octet-stream')
    r.setRequestHeader('X-Csrf-Token', session.value?.csrf ?? '')
    r.upload.onprogress = (event) => (uploadState.sent = before + event.loaded)
    r.onload = () => done(r)
    r.onerror = offline
    r.onabort = offline
    r.send(file)
  })

const uploadFileWithRetry = async (file: File, query: Record<string, string>): Promise<void> => {
  const before = uploadState.sent
  uploadState.name = normalisedFileName(file)
  for (;;) {
    if (isStopped) throw new ApiError(0, 'stopped', '已停止上传，未接收任何数据。')
    const answer = await postFileWithProgress(
      `/api/intake/files?${new URLSearchParams(query)}`,
      file,
    )
    uploadState.sent = before + (answer.status === 200 ? file.size : 0)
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

/**
 * Whether the user must confirm how the file was parsed. That is so if leading rows, sheets or
 * columns were skipped, or if the amounts have a stated unit.
 */
const needsParsingConfirmation = ({ read_as }: BatchPreview): boolean =>
  !!read_as &&
  ((read_as.header_line ?? 1) > 1 ||
    read_as.passed_over.length > 0 ||
    !!read_as.skipped?.length ||
    read_as.sums.some((s) => s.unit !== null))

let answer: (isConfirmed: boolean) => void = () => undefined
/**
 * Continues or cancels an upload that is waiting for the user to confirm the files' kinds or
 * parsing.
 */
export const confirmOrCancelUpload = (isConfirmed: boolean): void => answer(isConfirmed)

/**
 * Asks the user to confirm how the files were parsed, because once recorded, rows cannot be
 * deleted.
 */
const askUserToConfirmParsing = async (
  uploadId: string,
  batches: { number: number; name: string }[],
) => {
  const body = { upload: uploadId, batches }
  const { readings } = await getDataOrThrow(bank.POST('/api/intake/readings', { body }))
  uploadState.previews = readings.flatMap((preview, i) =>
    preview && needsParsingConfirmation(preview) ? [{ name: batches[i]?.name ?? '', preview }] : [],
  )
  if (uploadState.previews.length === 0) return
  const isConfirmed = await new Promise<boolean>((done) => (answer = done))
  if (!isConfirmed)
    throw new ApiError(0, 'stopped', '已取消登记，未接收任何数据。请修改文件后重新提交。')
}

/**
 * Returns, for each file, a name that shows its kind, and the earlier batch that it corrects, if
 * any. If the server cannot recognise a file's kind, the user is asked to choose it.
 */
const resolveBatchFileKinds = async (fileNames: string[]) => {
  const { files } = await getDataOrThrow(
    bank.POST('/api/intake/names', { body: { names: fileNames } }),
  )
  uploadState.unknownFiles = fileNames
    .filter((_, i) => !files[i]?.name)
    .map((name) => ({ name, begins: '' }))
  if (
    uploadState.unknownFiles.length > 0 &&
    !(await new Promise<boolean>((done) => (answer = done)))
  )
    throw new ApiError(0, 'stopped', '已取消登记，未接收任何数据。')
  const prefixedNames = uploadState.unknownFiles
    .splice(0)
    .map(({ name, begins }) => `${begins}_${name}`)
  return files.map((file) => ({ ...file, name: file.name ?? prefixedNames.shift() ?? '' }))
}

const uploadAndCreateBatches = async (
  { batches, originals }: ChosenFiles,
  correctedBatchId?: number,
): Promise<number[]> => {
  const fileNames = batches.map(({ file }) => normalisedFileName(file))
  const known = correctedBatchId
    ? fileNames.map((name) => ({ name }))
    : await resolveBatchFileKinds(fileNames)
  const { upload } = await getDataOrThrow(bank.POST('/api/intake/uploads'))
  for (const [i, { file, control }] of batches.entries()) {
    const number = `${i + 1}`
    await uploadFileWithRetry(file, { upload, part: 'rows', number })
    if (control) await uploadFileWithRetry(control, { upload, part: 'control', number })
  }
  for (const file of originals)
    await uploadFileWithRetry(file, { upload, part: 'original', name: normalisedFileName(file) })
  const names = known.map((file, i) => ({ ...file, number: i + 1 }))
  if (!correctedBatchId) await askUserToConfirmParsing(upload, names)
  const body = { upload, batches: names, ...(correctedBatchId ? { mends: correctedBatchId } : {}) }
  return (await getDataOrThrow(bank.POST('/api/intake/batches', { body }))).batches
}

const preventUnload = (event: BeforeUnloadEvent) => event.preventDefault()

/**
 * Uploads the files and returns the IDs of the new batches. On failure, it returns an empty list
 * and sets `uploadState.error`.
 */
export const validateAndUploadFiles = async (
  files: File[],
  correctedBatchId?: number,
): Promise<number[]> => {
  const chosen = classifyUploadFiles(files)
  uploadState.error = validateChosenFiles(chosen)
  uploadState.skippedMessage = uploadState.error
    ? ''
    : incompleteFilesMessage(chosen.incompleteNames)
  if (uploadState.error || isUploading()) return []
  const all = [...chosen.batches.flatMap((b) => [b.file, b.control]), ...chosen.originals]
  Object.assign(uploadState, {
    name: '…',
    sent: 0,
    size: all.reduce((n, f) => n + (f?.size ?? 0), 0),
  })
  isStopped = false
  addEventListener('beforeunload', preventUnload)
  try {
    return await uploadAndCreateBatches(chosen, correctedBatchId)
  } catch (refused) {
    uploadState.error = (refused as Error).message
    return []
  } finally {
    uploadState.name = ''
    uploadState.previews = []
    uploadState.unknownFiles = []
    removeEventListener('beforeunload', preventUnload)
  }
}
