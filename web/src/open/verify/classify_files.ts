/** Sorts the files that the user supplied into certificates and possible originals. */
import type { Original, Verifier } from 'verify-core'
import type { DroppedFile } from './dropped_files'
import { canInflate } from './inflate'
import { isOsMetadataFile, readEvidencePackage } from './evidence_package'
import { CERTIFICATE_MAX, extractCertificateFromPdf, hasCertificateMarker } from './pdf_certificate'
import { UnreadableFileError } from './pdf_objects'

export interface CertificateFile extends DroppedFile {
  form: 'gzcert' | 'pdf' | 'package'
  /** The certificate's bytes. Empty if the file holds no readable certificate. */
  gzcert: Uint8Array
  /** Why no certificate could be read, as one of the reasons in src/core/wording.c. */
  unreadable?: string
  /**
   * The original files that an evidence package holds in files/. Its other files are in `others`.
   */
  originals: Original[]
  others: Original[]
}

export const TOO_OLD = 'this browser cannot unpack it'

const ZIP = ['PK\x03\x04', 'PK\x05\x06']
const PARALLEL_READS = 8 // the number of files read in parallel
const NAMED = /\.gzcert(\.pdf|\.zip)?$/i
const readBlobBytes = async (file: Blob) => new Uint8Array(await file.arrayBuffer())

const readCertificateBytes = async (file: File): Promise<Uint8Array> =>
  // Read one byte beyond the limit, so that the verifier sees that the file is too large.
  readBlobBytes(file.slice(0, CERTIFICATE_MAX + 1))

/**
 * Searches the raw bytes of a PDF or ZIP for signs of a certificate. Works on damaged files too.
 */
const containsCertificateMarker = async (file: File): Promise<boolean> => {
  const PIECE = 8 * 1024 * 1024
  const OVERLAP = 64
  for (let at = 0; at < file.size; at += PIECE) {
    const piece = await readBlobBytes(file.slice(Math.max(0, at - OVERLAP), at + PIECE))
    if (
      /vnd\.guzheng\.certificate|certificate\.gzcert/.test(new TextDecoder('latin1').decode(piece))
    )
      return true
  }
  return false
}

const readPdfCertificate = async ({ file }: DroppedFile) => ({
  gzcert: await extractCertificateFromPdf(await readBlobBytes(file)),
  originals: [],
  others: [],
})

/** Opens a .gzcert file, PDF or package. Returns undefined if the file is not a certificate. */
const readCertificateFile = async (
  dropped: DroppedFile,
  hasCertificateName: boolean,
  verifier: Verifier,
): Promise<CertificateFile | undefined> => {
  const start = new TextDecoder('latin1').decode(await readBlobBytes(dropped.file.slice(0, 5)))
  const form = start === '%PDF-' ? 'pdf' : ZIP.includes(start.slice(0, 4)) ? 'package' : 'gzcert'
  if (form === 'gzcert') {
    const gzcert = await readCertificateBytes(dropped.file)
    const is = hasCertificateName || hasCertificateMarker(gzcert)
    return is ? { ...dropped, form, gzcert, originals: [], others: [] } : undefined
  }
  if (!hasCertificateName && !(await containsCertificateMarker(dropped.file))) return undefined
  try {
    if (!(await canInflate())) throw new UnreadableFileError(TOO_OLD)
    const opened = await (form === 'pdf'
      ? readPdfCertificate(dropped)
      : readEvidencePackage(dropped.file, verifier))
    return { ...dropped, form, ...opened }
  } catch (e) {
    if (!(e instanceof UnreadableFileError)) throw e
    const nothing = { gzcert: new Uint8Array(), originals: [], others: [] }
    return { ...dropped, form, ...nothing, unreadable: e.message }
  }
}

export interface ClassifiedFiles {
  certificates: CertificateFile[]
  others: DroppedFile[]
}

/**
 * Whether the path is inside a folder named files/. Evidence packages and issued certificates store
 * originals there, so such a file is never treated as a certificate.
 */
const isInOriginalsFolder = (path: string) => path.split('/').slice(1, -1).includes('files')
const isHiddenFile = (path: string) =>
  isOsMetadataFile(path) || path.split('/').some((part, depth) => depth > 0 && part.startsWith('.'))

/**
 * Sorts the supplied files into certificates and other files, and skips hidden ones. The user never
 * says which file is the certificate, so an unrecognised file is treated as a possible original and
 * not as a damaged certificate.
 */
export const classifyDropped = async (
  all: DroppedFile[],
  verifier: Verifier,
  progress: (done: number) => void,
): Promise<ClassifiedFiles> => {
  const sorted: ClassifiedFiles = { certificates: [], others: [] }
  for (let i = 0; i < all.length; i += PARALLEL_READS) {
    progress(i)
    const some = all.slice(i, i + PARALLEL_READS).filter(({ path }) => !isHiddenFile(path))
    const opened = await Promise.all(
      some.map((one) =>
        isInOriginalsFolder(one.path)
          ? undefined
          : readCertificateFile(one, NAMED.test(one.path), verifier),
      ),
    )
    for (const [k, certificate] of opened.entries())
      if (certificate) sorted.certificates.push(certificate)
      else sorted.others.push(some[k]!)
  }
  return sorted
}
