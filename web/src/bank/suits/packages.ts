import { reactive } from 'vue'
import { getBlob, saveFile, type ApiError } from '../../common/client'
import type { RequestBatch } from '../../common/reason-or-code-prompt'
import { ENDS_BATCH } from './case-run'
import { JoinedZip } from './joined-zip'

/** The state of the download. It is global, so that the download continues on other pages. */
export const packaging = reactive({
  isRunning: false,
  /** The court's limit for one file in MB, as the user chose it. 0 leaves it to the server. */
  fileMb: 0,
  name: '',
  references: [] as string[],
  packed: 0,
  refused: [] as { reference: string; why: string }[],
})

/** What is packed for each suit. `fetch` returns a ZIP with one folder. */
export interface PackageKind {
  name: string
  button: string
  fetch: (reference: string, batch: RequestBatch) => Promise<Blob>
}
export const FILING_PACKAGE: PackageKind = {
  name: '立案材料',
  button: '下载立案材料',
  fetch: (reference, batch) => {
    const body = JSON.stringify({ file_mb: packaging.fileMb || undefined })
    return getBlob(`/api/suits/${reference}/package`, { method: 'POST', body }, batch)
  },
}

/** A larger download is saved in several archives, which bounds the browser's memory. */
const ARCHIVE_BYTES_MAX = 512 * 1024 * 1024

/** The server packs one suit on one core. */
const FETCHED_TOGETHER = 2

/** Fetches the suits' packages, and saves them as one ZIP. */
export const downloadPackages = async (references: string[], kind: PackageKind): Promise<void> => {
  Object.assign(packaging, { isRunning: true, name: kind.name, references, packed: 0, refused: [] })
  const batch = {}
  let archive = new JoinedZip(ARCHIVE_BYTES_MAX)
  let inArchive: string[] = []
  const save = () => {
    const more = inArchive.length > 1 ? `等${inArchive.length}件` : ''
    if (archive.files) saveFile(archive.toBlob(), `${kind.name}-${inArchive[0]}${more}.zip`)
    archive = new JoinedZip(ARCHIVE_BYTES_MAX)
    inArchive = []
  }
  const waiting = [...references]
  const running: [string, Promise<Blob | ApiError>][] = []
  const start = (reference: string) => {
    const zip = kind.fetch(reference, batch)
    running.push([reference, zip.catch((refusal: ApiError) => refusal)])
  }
  // Requests go alone until one succeeds, because it may ask for the reason and the one-time code.
  waiting.splice(0, 1).forEach(start)
  while (running.length) {
    const [reference, pending] = running.shift()!
    const answer = await pending
    if (answer instanceof Blob) {
      while (!(await archive.add(answer))) save()
      inArchive.push(reference)
      packaging.packed++
    } else {
      packaging.refused.push({ reference, why: answer.message })
      if (ENDS_BATCH.includes(answer.code)) waiting.length = 0
    }
    waiting.splice(0, (packaging.packed ? FETCHED_TOGETHER : 1) - running.length).forEach(start)
  }
  save()
  packaging.isRunning = false
}
