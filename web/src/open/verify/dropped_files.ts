/** A file that the user dropped or chose, either directly or as part of a folder. */

export interface DroppedFile {
  /** "contract.pdf" for a single file, or "case/files/contract.pdf" for a file in a folder. */
  path: string
  file: File
}

const FILES_MAX = 20000

export const filesFromInput = (files: Iterable<File>): DroppedFile[] =>
  [...files].map((file) => ({ path: file.webkitRelativePath || file.name, file }))

const fileFromEntry = (entry: FileSystemFileEntry) =>
  new Promise<File>((done, fail) => entry.file(done, fail))

/** Lists a whole folder. The browser returns at most 100 entries for each call. */
const listFolderEntries = async (folder: FileSystemDirectoryEntry): Promise<FileSystemEntry[]> => {
  const reader = folder.createReader()
  const all: FileSystemEntry[] = []
  for (;;) {
    const some = await new Promise<FileSystemEntry[]>((done, fail) =>
      reader.readEntries(done, fail),
    )
    if (some.length === 0) return all
    all.push(...some)
  }
}

const collectFilesRecursively = async (
  entry: FileSystemEntry,
  out: DroppedFile[],
): Promise<void> => {
  if (out.length >= FILES_MAX) return
  if (entry.isFile)
    out.push({
      path: entry.fullPath.slice(1),
      file: await fileFromEntry(entry as FileSystemFileEntry),
    })
  if (entry.isDirectory)
    for (const inside of await listFolderEntries(entry as FileSystemDirectoryEntry))
      await collectFilesRecursively(inside, out)
}

/**
 * Collects dropped files. It reads the list before any `await`, because the browser then clears it.
 */
export const filesFromDrop = async (transfer: DataTransfer): Promise<DroppedFile[]> => {
  const entries = [...transfer.items].map((item) => item.webkitGetAsEntry())
  const files = [...transfer.files]
  if (!entries.some((entry) => entry?.isDirectory)) return filesFromInput(files)
  const out: DroppedFile[] = []
  for (const entry of entries) if (entry) await collectFilesRecursively(entry, out)
  return out
}
