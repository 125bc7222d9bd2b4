/** The chosen or dropped files, sorted by their role in the upload. */
export interface ChosenFiles {
  batches: { file: File; control?: File }[]
  originals: File[]
  /** The names of files that are still being copied or downloaded. */
  incompleteNames: string[]
}

const MIB = 1024 * 1024
const ROWS_MAX = 256 * MIB
const ORIGINAL_MAX = 2048 * MIB
export const LIMITS = '单个批量文件不超过 256 MiB，单个原件不超过 2 GiB。'

/**
 * Returns a file's name in Unicode NFC, the form in which batch files refer to it. macOS instead
 * splits a letter such as é into two characters.
 */
export const normalisedFileName = (file: File): string => file.name.normalize('NFC')

const droppedPaths = new WeakMap<File, string>()
/** Returns a file's name with the folders in which it was dropped. */
export const filePath = (file: File): string =>
  (droppedPaths.get(file) ?? file.name).normalize('NFC')

const isOriginalDocumentFile = (name: string) => /\.(pdf|ofd|jpe?g|png|tiff?)$/i.test(name)
/**
 * Whether this is a system, temporary or marker file, which is skipped. The server rejects the same
 * names (intake/batch_name.c).
 */
const isSystemOrTempFile = (name: string) =>
  /^(\.|~\$)|^(eh)?thumbs\.db$|^desktop\.ini$|(\.(ok|ok\.txt|result\.csv|bak|xlk|swp)|~)$/i.test(
    name,
  )
const isIncompleteFile = (name: string) =>
  /\.(filepart|part|partial|te?mp|(cr|op)?download|(down|up)loading|xltd|td|td\.cfg|aria2)$/i.test(
    name,
  )

export const classifyUploadFiles = (files: File[]): ChosenFiles => {
  const incompleteNames = files.map(normalisedFileName).filter(isIncompleteFile)
  const wanted = files.filter(
    (f) => !isSystemOrTempFile(normalisedFileName(f)) && !isIncompleteFile(normalisedFileName(f)),
  )
  const controls = wanted.filter((f) => normalisedFileName(f).endsWith('.ctl'))
  return {
    incompleteNames,
    originals: wanted.filter((f) => isOriginalDocumentFile(normalisedFileName(f))),
    batches: wanted
      .filter((f) => !controls.includes(f) && !isOriginalDocumentFile(normalisedFileName(f)))
      .map((file) => ({
        file,
        control: controls.find((c) => normalisedFileName(c) === `${normalisedFileName(file)}.ctl`),
      })),
  }
}

/** The message about incomplete files that were skipped, or '' if there are none. */
export const incompleteFilesMessage = (fileNames: string[]): string =>
  fileNames.length > 0
    ? `未上传 ${fileNames.join('、')}：文件尚未复制或下载完成，请完成后再上传。`
    : ''

/** Returns why the files cannot be uploaded, or '' if they can. */
export const validateChosenFiles = ({
  batches,
  originals,
  incompleteNames,
}: ChosenFiles): string => {
  const large =
    batches.find((b) => b.file.size > ROWS_MAX)?.file ??
    originals.find((f) => f.size > ORIGINAL_MAX)
  if (large) return `${normalisedFileName(large)} 过大。${LIMITS}请拆分为多个文件。`
  if (batches.length > 0) return ''
  if (incompleteNames.length > 0) return incompleteFilesMessage(incompleteNames)
  return originals.length > 0
    ? '所选文件均为原件。请同时选择载有这些原件名称的批量文件。'
    : '未选择批量文件。'
}

interface DroppedFileOrFolder {
  isFile: boolean
  fullPath: string
  file: (done: (file: File) => void, failed: () => void) => void
  createReader: () => {
    readEntries: (done: (some: DroppedFileOrFolder[]) => void, failed: () => void) => void
  }
}

const listFilesRecursively = async (entry: DroppedFileOrFolder): Promise<File[]> => {
  if (entry.isFile) {
    const file = await new Promise<File | null>((done) => entry.file(done, () => done(null)))
    if (file && entry.fullPath) droppedPaths.set(file, entry.fullPath.replace(/^\//, ''))
    return file ? [file] : []
  }
  const reader = entry.createReader()
  const found: File[] = []
  for (;;) {
    // The browser lists a folder in chunks, and ends with an empty chunk.
    const some = await new Promise<DroppedFileOrFolder[]>((done) =>
      reader.readEntries(done, () => done([])),
    )
    if (some.length === 0) return found
    for (const one of some) found.push(...(await listFilesRecursively(one)))
  }
}

/** Returns the dropped files, including the contents of dropped folders. */
export const readDroppedFiles = async (data: DataTransfer): Promise<File[]> => {
  const entries = [...data.items].map(
    (item) => item.webkitGetAsEntry() as unknown as DroppedFileOrFolder | null,
  )
  if (entries.some((entry) => entry === null)) return [...data.files]
  return (await Promise.all(entries.map((entry) => listFilesRecursively(entry!)))).flat()
}
