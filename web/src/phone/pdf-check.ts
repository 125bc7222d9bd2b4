/** A web worker that receives a PDF's bytes, posts 'started', and then posts its verdict. */
import { ParseSpeeds, PDFDocument } from '@cantoo/pdf-lib'
import type { FileCheckVerdict } from './file-check'

const OBJECT = /\d obj/

/**
 * Detects a truncated PDF as src/intake/pdf_end.c does: no %%EOF follows the last object, or the
 * file is shorter than its linearisation header states.
 */
const isPdfTruncated = (text: string): boolean => {
  if (!OBJECT.test(text.slice(0, 4096))) return text.endsWith('\0'.repeat(64))
  const end = text.lastIndexOf('%%EOF')
  const stated = /\/Linearized[^>]*\/L (\d+)/.exec(text.slice(0, 1024))?.[1]
  return end < 0 || OBJECT.test(text.slice(end)) || Number(stated) > text.length
}

const checkPdfOpens = async (bytes: Uint8Array): Promise<FileCheckVerdict> => {
  const text = new TextDecoder('latin1').decode(bytes)
  if (isPdfTruncated(text)) return 'broken'
  // The empty password opens a PDF that only forbids copying or printing.
  const options = { password: '', updateMetadata: false, parseSpeed: ParseSpeeds.Fastest }
  const pages = await PDFDocument.load(bytes, options)
    .then((pdf) => pdf.getPageCount())
    .catch(() => 0)
  if (pages > 0) return 'opens'
  return text.includes('/Encrypt') ? 'locked' : 'pageless'
}

onmessage = async ({ data }: MessageEvent<Uint8Array>) => {
  postMessage('started')
  postMessage(await checkPdfOpens(data))
}
