/**
 * Reads the ZIP archive that src/document/self_checking_evidence_page.c embeds in a self-checking HTML file.
 */
import type { DroppedFile } from './dropped_files'
import { ZipExtractor, listZipMembers } from './zip'

export const EVIDENCE = '证据/'
const MARK = /id="archive"\s*>/

export const fromBase64 = (encoded: string): Uint8Array<ArrayBuffer> => {
  const text = atob(encoded)
  const bytes = new Uint8Array(text.length)
  for (let i = 0; i < text.length; i++) bytes[i] = text.charCodeAt(i)
  return bytes
}

/**
 * Returns an object URL for downloading a file. Its type is application/octet-stream, so that the
 * browser never runs the file as a page of this origin.
 */
export const createDownloadUrl = (file: File): string =>
  URL.createObjectURL(new Blob([file], { type: 'application/octet-stream' }))

export const extractFilesWithPrefix = async (zip: Blob, prefix: string): Promise<DroppedFile[]> => {
  const unpacking = new ZipExtractor(zip)
  const files: DroppedFile[] = []
  for (const member of await listZipMembers(zip))
    if (member.name.startsWith(prefix)) {
      const content = await unpacking.readBytes(member, member.compressedSize)
      const file = new File([content], member.name.split('/').pop()!)
      files.push({ path: member.name.slice(prefix.length), file })
    }
  return files
}

/**
 * If the user supplied a single self-checking HTML file, returns the evidence files embedded in it.
 * Otherwise returns `files` unchanged. The HTML file's own script and trust policy are ignored.
 */
export const extractEvidenceFromHtml = async (files: DroppedFile[]): Promise<DroppedFile[]> => {
  if (files.length !== 1 || !/\.html?$/i.test(files[0]!.path)) return files
  const html = new TextDecoder().decode(await files[0]!.file.arrayBuffer())
  const at = html.search(MARK)
  if (at < 0) return files
  const encoded = html.slice(html.indexOf('>', at) + 1, html.indexOf('<', at))
  const evidence = await extractFilesWithPrefix(new Blob([fromBase64(encoded)]), EVIDENCE)
  return evidence.length > 0 ? evidence : files
}
