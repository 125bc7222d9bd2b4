/**
 * Extracts the single certificate from a PDF, by the rules of src/document/pdf_read.c. An embedded
 * file is recognised as a certificate by its name, media type or content.
 */
import { PdfFile } from './pdf_file'
import {
  DAMAGED,
  PdfName,
  PdfReference,
  PdfStream,
  UnreadableFileError,
  equalsPdfName,
  type PdfDictionary,
  type PdfValue,
} from './pdf_objects'

export const CERTIFICATE_MAX = 4 * 1024 * 1024
const PDF_MAX = 64 * 1024 * 1024
const DEPTH_MAX = 32
const ATTACHMENTS_MAX = 64
const MARKER = 'guzheng/certificate/v1'
const MEDIA_TYPE = 'application/vnd.guzheng.certificate+json'
const TOO_DEEP = 'the PDF is nested too deeply or has too many objects'

export const NONE_INSIDE = 'there is no certificate in the PDF'

/**
 * Whether the content contains the text that identifies a certificate (MARKER). It is also found in
 * UTF-16, in case a text editor saved the file in that encoding.
 */
export const hasCertificateMarker = (content: Uint8Array): boolean => {
  const isWide = content[0] === 0 || content[1] === 0 || (content[0]! & 0xfe) === 0xfe
  const letters = isWide ? content.filter((byte) => byte !== 0) : content
  return new TextDecoder('latin1').decode(letters).includes(MARKER)
}

class PdfAttachmentFinder {
  /** The attachments found, keyed by object number, or by the stream itself if it has no number. */
  readonly found = new Map<number | PdfStream, { stream: PdfStream; isCertificate: boolean }>()
  constructor(readonly file: PdfFile) {}

  async addAttachment(key: number | PdfStream, stream: PdfStream, isNamed: boolean): Promise<void> {
    let one = this.found.get(key)
    if (!one) {
      if (this.found.size === ATTACHMENTS_MAX)
        throw new UnreadableFileError('the PDF has too many attachments')
      one = { stream, isCertificate: await this.looksLikeCertificate(stream) }
      this.found.set(key, one)
    }
    one.isCertificate ||= isNamed
  }

  async looksLikeCertificate(stream: PdfStream): Promise<boolean> {
    if (equalsPdfName(this.file.resolve(stream.dictionary.get('Subtype')), MEDIA_TYPE)) return true
    const content = await this.file.content(stream, CERTIFICATE_MAX + 1)
    return content !== undefined && hasCertificateMarker(content)
  }

  async addEmbeddedFiles(specification: PdfDictionary): Promise<void> {
    const files = this.file.resolve(specification.get('EF'))
    if (!(files instanceof Map)) return
    const isNamed = ['UF', 'F', 'DOS', 'Mac', 'Unix'].some((key) => {
      const name = this.file.resolve(specification.get(key))
      // Drop the zero bytes, so that UTF-16 names match too.
      return (
        name instanceof Uint8Array &&
        /\.gzcert$/i.test(new TextDecoder('latin1').decode(name.filter((byte) => byte !== 0)))
      )
    })
    for (const value of files.values()) {
      const stream = this.file.resolve(value)
      if (stream instanceof PdfStream)
        await this.addAttachment(value instanceof PdfReference ? value.id : stream, stream, isNamed)
    }
  }

  /**
   * Searches a PDF value and its nested values for attachments. References to other objects are not
   * followed, because `searchObject` visits every object anyway.
   */
  async searchValue(value: PdfValue, depth: number): Promise<void> {
    if (depth > DEPTH_MAX) throw new UnreadableFileError(TOO_DEEP)
    if (value instanceof Map) await this.addEmbeddedFiles(value)
    const children = Array.isArray(value) ? value : value instanceof Map ? value.values() : []
    for (const child of children) {
      if (child === null || child instanceof PdfName || typeof child !== 'object') continue
      if (!(child instanceof PdfReference)) await this.searchValue(child, depth + 1)
      else if (child.id >= this.file.size || child.generation !== 0)
        throw new UnreadableFileError('the PDF refers to objects outside of its list')
    }
  }

  async searchObject(id: number): Promise<void> {
    const value = this.file.get(id)
    if (
      value instanceof PdfStream &&
      equalsPdfName(this.file.resolve(value.dictionary.get('Type')), 'EmbeddedFile')
    )
      await this.addAttachment(id, value, false)
    await this.searchValue(value instanceof PdfStream ? value.dictionary : value, 1)
  }
}

/**
 * Returns the bytes of the certificate embedded in a PDF, or throws an UnreadableFileError with the
 * reason.
 */
export const extractCertificateFromPdf = async (
  pdf: Uint8Array<ArrayBuffer>,
): Promise<Uint8Array> => {
  if (pdf.length > PDF_MAX) throw new UnreadableFileError('a PDF of more than 64 MiB')
  let search: PdfAttachmentFinder
  try {
    search = new PdfAttachmentFinder(await PdfFile.open(pdf))
    await search.searchValue(search.file.trailer, 1)
    for (let id = 1; id < search.file.size; id++) await search.searchObject(id)
  } catch (e) {
    // Any other error, such as a stack overflow, is reported as a damaged file.
    throw e instanceof UnreadableFileError ? e : new UnreadableFileError(DAMAGED)
  }
  const [one, other] = [...search.found.values()].filter((found) => found.isCertificate)
  if (!one) throw new UnreadableFileError(NONE_INSIDE)
  if (other) throw new UnreadableFileError('there is more than one certificate in the PDF')
  const content = await search.file.content(one.stream, CERTIFICATE_MAX + 1)
  if (!content) throw new UnreadableFileError('the certificate in the PDF cannot be unpacked')
  return content
}
