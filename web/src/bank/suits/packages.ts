import { reactive } from 'vue'
import { getBlob, saveFile, type ApiError } from '../../common/client'
import { JoinedZip } from './joined-zip'

/** The state of the download. It is global, so that the download continues on other pages. */
export const packaging = reactive({
  isRunning: false,
  /** The court's limit for one file in MB, as the user chose it. 0 leaves it to the server. */
  fileMb: 0,
  references: [] as string[],
  packed: 0,
  refused: [] as { reference: string; why: string }[],
})

/** A larger download is saved in several archives, which bounds the browser's memory. */
const ARCHIVE_BYTES_MAX = 512 * 1024 * 1024
/** These refusals concern the user or the connection, so every further suit would get them too. */
const ENDS_BATCH = ['reason', 'code', 'training', 'role', 'offline']

/** The server packs one suit on one core. */
const FETCHED_TOGETHER = 2

/** Fetches the suits' packages, and saves them as one ZIP. */
export const downloadPackages = async (references: string[]): Promise<void> => {
  Object.assign(packaging, { isRunning: true, references, packed: 0, refused: [] })
  const body = JSON.stringify({ file_mb: packaging.fileMb || undefined })
  const batch = {}
  let archive = new JoinedZip(ARCHIVE_BYTES_MAX)
  let inArchive: string[] = []
  const save = () => {
    const more = inArchive.length > 1 ? `等${inArchive.length}件` : ''
    if (archive.files) saveFile(archive.toBlob(), `立案材料-${inArchive[0]}${more}.zip`)
    archive = new JoinedZip(ARCHIVE_BYTES_MAX)
    inArchive = []
  }
  const waiting = [...references]
  const running: [string, Promise<Blob | ApiError>][] = []
  const start = (reference: string) => {
    const zip = getBlob(`/api/suits/${reference}/package`, { method: 'POST', body }, batch)
    running.push([reference, zip.catch((refusal: ApiError) => refusal)])
  }
  // The first request goes alone, because it may ask for the reason and the one-time code.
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
    waiting.splice(0, FETCHED_TOGETHER - running.length).forEach(start)
  }
  save()
  packaging.isRunning = false
}
