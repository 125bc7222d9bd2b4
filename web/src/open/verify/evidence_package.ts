/**
 * Reads an evidence package by the rules of src/document/package_read.c. A package is a ZIP of
 * certificate.gzcert, certificate.pdf and files/…. It may have been repacked inside a folder or
 * with system files such as .DS_Store. Files are hashed in chunks and never held in memory whole.
 */
import type { Original, Verifier } from 'verify-core'
import { CERTIFICATE_MAX, extractCertificateFromPdf } from './pdf_certificate'
import { ZipExtractor, listZipMembers, throwUnreadableZip, type ZipMember } from './zip'

const NAME_MAX = 1024 // the longest allowed file name in the ZIP, in bytes
const PDF_MAX = 64 * 1024 * 1024
const CERTIFICATE = 'certificate.gzcert'
const OS_METADATA_NAME = /^(__macosx|\.ds_store|desktop\.ini|thumbs\.db|\._.*)$/i
const BAD_NAME = 'a member of the package has a name that it may not have'

export const isOsMetadataFile = (path: string): boolean =>
  path.split('/').some((part) => OS_METADATA_NAME.test(part))

/** Normalises a member's path to "/" separators, without empty or "." parts. A folder gives "". */
const normalizeMemberPath = (member: ZipMember): string => {
  const name = member.name.replaceAll('\\', '/')
  const parts = name.split('/').filter((part) => part !== '' && part !== '.')
  if (name.startsWith('/') || parts.includes('..') || /^.:$/.test(parts[0] ?? ''))
    throwUnreadableZip(BAD_NAME)
  if (member.nameSize > NAME_MAX) throwUnreadableZip(BAD_NAME)
  return name.endsWith('/') ? '' : parts.join('/')
}

interface ZipMemberWithPath extends ZipMember {
  path: string
}

/** Returns the package's root folder, such as "case/": the folder of the topmost certificate. */
const findPackageRootFolder = (members: ZipMemberWithPath[]): string => {
  const depthOf = (path: string) => path.split('/').length
  const found = members
    .map(({ path }) => path)
    .filter((path) => path.split('/').pop() === CERTIFICATE && !isOsMetadataFile(path))
  const nearest = Math.min(...found.map(depthOf))
  const tops = found.filter((path) => depthOf(path) === nearest)
  if (tops.length === 0) return throwUnreadableZip('there is no certificate.gzcert in the package')
  if (tops.length > 1)
    return throwUnreadableZip('there is more than one certificate in the package')
  return tops[0]!.slice(0, -CERTIFICATE.length)
}

const rejectDuplicateNames = (members: ZipMemberWithPath[]): void => {
  const seen = new Set<string>()
  for (const { path } of members) {
    const plain = path.replace(/[A-Z]/g, (letter) => letter.toLowerCase())
    if (path === '' || isOsMetadataFile(path)) continue
    if (seen.has(plain)) throwUnreadableZip('a name stands twice in the package')
    seen.add(plain)
  }
}

export interface EvidencePackage {
  gzcert: Uint8Array
  /** The original evidence files, which the package holds in its folder files/. */
  originals: Original[]
  /** The package's other files, which may include a misplaced original. */
  others: Original[]
}

/** Reads an evidence package (a ZIP), or throws an UnreadableFileError with the reason. */
export const readEvidencePackage = async (
  zip: Blob,
  verifier: Verifier,
): Promise<EvidencePackage> => {
  const members: ZipMemberWithPath[] = []
  for (const member of await listZipMembers(zip)) {
    if (!member.isSupported)
      throwUnreadableZip('a member of the package is encrypted or packed in an unusual way')
    members.push({ ...member, path: normalizeMemberPath(member) })
  }
  const top = findPackageRootFolder(members)
  rejectDuplicateNames(members)
  const unpacking = new ZipExtractor(zip)
  const [originals, others]: [Original[], Original[]] = [[], []]
  let [gzcert, pdf]: (Uint8Array<ArrayBuffer> | undefined)[] = []
  for (const member of members) {
    const { path } = member
    if (path === `${top}${CERTIFICATE}`)
      gzcert = await unpacking.readBytes(member, CERTIFICATE_MAX + 1)
    else if (path === `${top}certificate.pdf`) pdf = await unpacking.readBytes(member, PDF_MAX + 1)
    else if (path === '' || isOsMetadataFile(path)) await unpacking.readBytes(member, 0)
    else if (path.startsWith(`${top}files/`))
      originals.push(await verifier.hash(unpacking.readChunks(member), path.slice(top.length)))
    else others.push(await verifier.hash(unpacking.readChunks(member), path))
  }
  if (!pdf) return throwUnreadableZip('there is no certificate.pdf in the package')
  const inside = await extractCertificateFromPdf(pdf)
  if (inside.length !== gzcert!.length || inside.some((byte, i) => byte !== gzcert![i]))
    throwUnreadableZip("the certificate in the package's PDF is another one")
  return { gzcert: gzcert!, originals, others }
}
