import type { Dropped } from './dropped'
import { ZipExtractor, listMembers } from './zip'

/** Reads the archive that src/document/self_checking_html_page.c embeds in an HTML file. */

export const EVIDENCE = '证据/'
const MARK = /id="archive"\s*>/

export const fromBase64 = (encoded: string): Uint8Array<ArrayBuffer> => {
  const text = atob(encoded)
  const bytes = new Uint8Array(text.length)
  for (let i = 0; i < text.length; i++) bytes[i] = text.charCodeAt(i)
  return bytes
}

/**
 * Returns a download URL. The generic type stops a browser from running the file in this origin.
 */
export const linkTo = (file: File): string =>
  URL.createObjectURL(new Blob([file], { type: 'application/octet-stream' }))

export const unpack = async (zip: Blob, prefix: string): Promise<Dropped[]> => {
  const unpacking = new ZipExtractor(zip)
  const files: Dropped[] = []
  for (const member of await listMembers(zip))
    if (member.name.startsWith(prefix)) {
      const content = await unpacking.whole(member, member.packed)
      const file = new File([content], member.name.split('/').pop()!)
      files.push({ path: member.name.slice(prefix.length), file })
    }
  return files
}

/** Replaces a single self-checking file by its evidence. Its script and its policy are not used. */
export const openSelfChecking = async (files: Dropped[]): Promise<Dropped[]> => {
  if (files.length !== 1 || !/\.html?$/i.test(files[0]!.path)) return files
  const html = new TextDecoder().decode(await files[0]!.file.arrayBuffer())
  const at = html.search(MARK)
  if (at < 0) return files
  const encoded = html.slice(html.indexOf('>', at) + 1, html.indexOf('<', at))
  const evidence = await unpack(new Blob([fromBase64(encoded)]), EVIDENCE)
  return evidence.length > 0 ? evidence : files
}
