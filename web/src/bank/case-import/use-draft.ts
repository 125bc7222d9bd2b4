import { onUnmounted, ref, shallowRef, type Ref, type ShallowRef } from 'vue'
import { ApiError, getJson, postForm, postJson } from '../../common/client'
import { filePath } from '../intake/file-selection'
import { carriedChoices, choicesOf } from './choices'
import {
  IMPORTS,
  type Choices,
  type Draft,
  type ScanChoice,
  type Survey,
  type ZeroChoices,
} from './types'

const FIRST_POLL_MS = 150
const POLL_MS = 1500
const UPLOAD_MAX = 100 * 1024 * 1024
const FILES_MAX = 250

/** An old workbook counts as a sheet too, so that the server can say how to convert it. */
const isSheet = (path: string) => /\.(xls[xmb]?|et|ods|csv|tsv|txt)$/i.test(path)

const formOf = (files: File[], more: object) => {
  const form = new FormData()
  const names: Record<string, string> = {}
  const counts = { sheet: 0, scan: 0 }
  for (const file of files) {
    const field = isSheet(file.name) ? 'sheet' : 'scan'
    const part = `${field}/${++counts[field]}`
    names[part] = filePath(file)
    form.append(part, file, 'file')
  }
  form.append('event', JSON.stringify({ act: 'upload', names, ...more }))
  return form
}

export interface DraftControls {
  draft: ShallowRef<Draft>
  /** The server's survey with the user's latest choices. */
  survey: Ref<Survey | undefined>
  /** The paths of the uploaded files. The server has them, so they outlast the page. */
  files: ShallowRef<string[]>
  error: Ref<string>
  /** A file replaces the one of its path. */
  addFiles: (files: File[]) => void
  removeFile: (path: string) => void
  /** Sends the choices in `survey`. With `try`, the server makes the preview too. */
  choose: (act: 'choose' | 'try', survey?: Survey) => void
  /** Makes the preview again with these choices. */
  assignScans: (choices: ScanChoice[]) => void
  explainZeros: (choices: ZeroChoices) => void
  review: (id: number) => void
  discard: () => void
  reload: () => void
}

/** The last request. An upload goes on while the user looks at another page. */
let sending: Promise<unknown> = Promise.resolve()

/** Follows the user's draft, which the server works on in the background. */
export const useDraft = (mayImport: boolean): DraftControls => {
  const draft = shallowRef<Draft>({ state: 'none' })
  const survey = ref<Survey>()
  const files = shallowRef<string[]>([])
  const error = ref('')
  let version: string | undefined
  let scans: ScanChoice[] = []
  let zeros: ZeroChoices = {}
  /** The survey of files that have been taken away, until their successors have its choices. */
  let replaced: Survey | undefined
  let latest = 0
  onUnmounted(() => latest++)

  const follow = async (first: Draft, isCurrent: () => boolean): Promise<void> => {
    let answer = first
    for (let wait = FIRST_POLL_MS; isCurrent(); wait = Math.min(2 * wait, POLL_MS)) {
      draft.value = answer
      version = answer.draft
      scans = answer.preview?.scan_choices ?? scans
      zeros = answer.preview?.zeros ?? zeros
      const choices = replaced && answer.survey && carriedChoices(replaced, answer.survey)
      if (answer.survey) replaced = undefined
      if (choices) return sendChoices('choose', choices)
      if (answer.state !== 'working') {
        if (answer.survey || answer.state !== 'failed') survey.value = answer.survey
        return
      }
      await new Promise((done) => setTimeout(done, wait))
      if (isCurrent()) answer = (await getJson(`${IMPORTS}/draft`)) as Draft
    }
  }
  /** Requests go out one at a time, since each names the version that the one before has made. */
  const send = (request: () => Promise<unknown>, says = '', before?: Survey) => {
    const number = ++latest
    const isCurrent = () => number === latest
    error.value = ''
    draft.value = { state: 'working', says }
    const sent = sending.then(async () => {
      const answer = (await request()) as Draft
      version = answer.draft
      files.value = answer.files ?? []
      return answer
    })
    sending = sent.catch(() => undefined)
    sent
      .then((answer) => follow(answer, isCurrent))
      .catch((refused: Error) => {
        if (!isCurrent()) return
        draft.value = { state: 'failed' }
        error.value = refused.message
        const hasExpired = refused instanceof ApiError && refused.status === 404
        if (hasExpired) files.value = []
        else survey.value ??= before
      })
  }
  const sendChoices = (act: 'choose' | 'try', chosen?: Choices): void => {
    const choices = { ...chosen, scans, zeros }
    send(() => postJson(IMPORTS, { act, draft: version, choices }), '正在读取表格')
  }
  const forget = () => {
    survey.value = replaced = undefined
    files.value = []
    scans = []
    zeros = {}
  }
  const discard = () => {
    forget()
    send(() => postJson(IMPORTS, { act: 'discard' }))
  }
  const changeFiles = (added: File[], removed = '') => {
    const before = survey.value
    const hasSameSheets = ![removed, ...added.map(filePath)].some(isSheet)
    const kept = hasSameSheets ? before : undefined
    if (!kept) zeros = {}
    replaced = kept ? undefined : (before ?? replaced)
    const choices = { ...(kept && choicesOf(kept)), scans }
    const post = () => {
      const form = formOf(added, { draft: files.value.length ? version : '', removed, choices })
      return postForm(IMPORTS.replace('/api/', '/api/with-files/'), form)
    }
    survey.value = undefined
    send(post, '正在上传', before)
  }
  const addFiles = (added: File[]) => {
    if (added.length > FILES_MAX)
      error.value = `一次至多选择 ${FILES_MAX} 个文件：请把扫描件压缩为 ZIP 文件后上传。`
    else if (added.reduce((sum, file) => sum + file.size, 0) > UPLOAD_MAX)
      error.value = '文件合计超过 100 MB：请先导入表格，再分批上传扫描件。'
    else changeFiles(added)
  }
  const removeFile = (path: string) => {
    if (files.value.some((other) => other !== path)) return changeFiles([], path)
    const last = survey.value ?? replaced
    discard()
    replaced = last
  }
  const choose = (act: 'choose' | 'try', edited = survey.value) => {
    survey.value = edited
    sendChoices(act, edited && choicesOf(edited))
  }
  const assignScans = (choices: ScanChoice[]) => {
    scans = choices
    choose('try')
  }
  const explainZeros = (choices: ZeroChoices) => {
    zeros = choices
    choose('try')
  }
  const review = (id: number) => {
    forget()
    send(() => postJson(IMPORTS, { act: 'review', id: `${id}` }), '正在读取表格')
  }
  const reload = () => {
    forget()
    send(() => getJson(`${IMPORTS}/draft`))
  }
  if (mayImport) reload()
  return {
    draft,
    survey,
    files,
    error,
    addFiles,
    removeFile,
    choose,
    assignScans,
    explainZeros,
    review,
    discard,
    reload,
  }
}
