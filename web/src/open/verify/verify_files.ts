/**
 * Verifies the files that the user supplied, as `guzheng verify` does. Nothing leaves the browser.
 */
import type { Check, Original, Report, Result, Verifier } from 'verify-core'
import { findConflictsAndGaps, type EntryConflictOrGap } from './compare_entries'
import type { DroppedFile } from './dropped_files'
import {
  detectFileFormat,
  guessFileFormat,
  mayHaveMediaType,
  whyFileNotComparable,
  type FileFormat,
} from './file_format'
import { classifyDropped, type CertificateFile, type ClassifiedFiles } from './classify_files'

export interface RecordCorrection {
  id: string
  /**
   * The name of the corrected field. `field`, `value` and `reason` are each null if the
   * correction's certificate does not disclose them.
   */
  field: string | null
  value: string | null
  reason: string | null
}
export interface VerifiedCertificate extends CertificateFile {
  report: Report
  /**
   * The final verdict. It can be worse than the one in `report`, if a supplied file could not be
   * compared or the certificate conflicts with another one.
   */
  result: Result
  failedCheck: number | null
  reason: string | null
  /** The certificate passed, but a supplied file could not be compared. `reason` says why. */
  hasUncomparedFile: boolean
  /**
   * The later records, also supplied by the user, that correct this record. This certificate still
   * shows the uncorrected values.
   */
  corrections: RecordCorrection[]
}
export interface VerificationSummary {
  certificates: VerifiedCertificate[]
  findings: EntryConflictOrGap[]
  /**
   * The paths of the supplied files that match no certificate's original. Filled only if several
   * certificates were supplied.
   */
  unmatchedFiles: string[]
  /**
   * True if a file that the user supplied by itself (not in a folder) matches no certificate and
   * may be an altered copy of a missing original.
   */
  mayHaveAlteredOriginal: boolean
  result: Result
}

const NAMES: Check['name'][] = [
  'form',
  'disclosures',
  'files',
  'inclusion',
  'checkpoint',
  'times',
  'timestamps',
  'node',
]

/**
 * Builds the report for a file that holds no readable certificate. The report says that the first
 * check, the certificate's format, failed.
 */
const unreadableCertificateReport = (name: string, reason: string): Report => ({
  certificate: name,
  form: 'gzcert',
  result: 'invalid',
  check: 1,
  reason,
  checks: NAMES.map((check, i) => ({
    check: i + 1,
    name: check,
    outcome: i === 0 ? 'failed' : 'not_reached',
    detail: i === 0 ? reason : null,
  })),
  entry: null,
  disclosed: {},
  altered: {},
  originals: [],
  strays: [],
  files_missing: 0,
  position: null,
  quorum_time: null,
  proven_time: null,
  times: {
    recorded_at: null,
    occurred_at: null,
    quorum_time: null,
    proven_time: null,
    lag_recorded_ms: null,
    lag_occurred_ms: null,
    witnesses: {},
  },
  timestamps: [],
  notes: null,
  corrections: [],
})

const folderOf = (path: string) => path.slice(0, path.lastIndexOf('/') + 1)
const stripCertificateExtension = (path: string) => path.replace(/(\.gzcert)?(\.pdf|\.zip)?$/, '')

/**
 * Whether a file's path marks it as an original of this certificate. The originals of X.gzcert are
 * named X-… or files/X/…, and those of an unpacked evidence package files/…. If several
 * certificates match, the one with the longest name wins.
 */
const isNamedAfterCertificate = (
  certificate: CertificateFile,
  other: DroppedFile,
  all: CertificateFile[],
): boolean => {
  const stem = stripCertificateExtension(certificate.path)
  const folder = folderOf(certificate.path)
  if (other.path.startsWith(`${folder}files/${stem.slice(folder.length)}/`)) return true
  if (stem === `${folder}certificate` && other.path.startsWith(`${folder}files/`)) return true
  const isOf = (name: string) =>
    other.path.startsWith(`${name}-`) && !other.path.slice(name.length).includes('/')
  return (
    isOf(stem) &&
    !all.some(
      ({ path }) =>
        stripCertificateExtension(path).length > stem.length &&
        isOf(stripCertificateExtension(path)),
    )
  )
}

const areBytesEqual = (a: Uint8Array, b: Uint8Array) =>
  a.length === b.length && a.every((byte, i) => byte === b[i])

/** Drops each PDF whose certificate was also supplied as a .gzcert file. */
const dropDuplicatePdfCertificates = (all: CertificateFile[]): CertificateFile[] => {
  const plain = new Map<number, CertificateFile[]>()
  for (const one of all)
    if (one.form === 'gzcert')
      plain.set(one.gzcert.length, [...(plain.get(one.gzcert.length) ?? []), one])
  return all.filter(
    (one) =>
      one.form !== 'pdf' ||
      one.unreadable !== undefined ||
      !plain.get(one.gzcert.length)?.some((other) => areBytesEqual(one.gzcert, other.gzcert)),
  )
}

interface HashedFile extends DroppedFile {
  original: Original
  format: FileFormat
}
type FileSizeAndHashes = Pick<Original, 'size' | 'sm3' | 'sha256'>
type DisclosedFile = FileSizeAndHashes & { media_type: string }

const haveSameSizeAndHashes = (a: FileSizeAndHashes, b: FileSizeAndHashes): boolean =>
  a.size === b.size && a.sm3 === b.sm3 && a.sha256 === b.sha256

const listDisclosedFiles = ({ disclosed }: Report): DisclosedFile[] =>
  Object.entries(disclosed)
    .filter(([name]) => name.startsWith('file/'))
    .map(([, value]) => (value ?? {}) as DisclosedFile)

/** Returns the disclosed files that the user did not supply. */
const missingOriginals = (report: Report): DisclosedFile[] =>
  listDisclosedFiles(report).filter(
    (file) => !report.originals.some((original) => haveSameSizeAndHashes(original, file)),
  )

const matchesDisclosedFile = (report: Report, given: Original) =>
  listDisclosedFiles(report).some((f) => haveSameSizeAndHashes(f, given))
const sharesFormatWithAnyFile = (format: FileFormat, files: DisclosedFile[]) =>
  files.some((file) => mayHaveMediaType(format, file.media_type))

class FileVerifier {
  readonly usedOriginals = new Set<Original>()
  readonly #formats: Map<Original, FileFormat>
  constructor(
    readonly verifier: Verifier,
    readonly policy: Uint8Array,
    readonly certificates: CertificateFile[],
    readonly others: HashedFile[],
  ) {
    this.#formats = new Map(others.map(({ original, format }) => [original, format]))
  }

  #verify({ gzcert, path }: CertificateFile, originals: Original[]): Report {
    for (const original of originals) this.usedOriginals.add(original)
    return this.verifier.verify(gzcert, this.policy, originals, path)
  }

  #formatOf(original: Original): FileFormat {
    return this.#formats.get(original) ?? guessFileFormat(original.path)
  }

  /**
   * Verifies a certificate together with its original files, like complete_files in
   * src/app/verify/verifier.c. `asked` lists the files that the user meant for this certificate.
   * Any other supplied file is used only if its hashes match one of the certificate's originals.
   */
  #withFiles(certificate: CertificateFile, asked: Original[]): { report: Report; why?: string } {
    const given = [...certificate.originals, ...asked]
    const first = this.#verify(certificate, given)
    if (first.checks[2]!.outcome === 'not_reached') return { report: first }
    const unmatched = [...asked, ...certificate.originals].filter(
      (one) => !matchesDisclosedFile(first, one),
    )
    const hasAltered = (some: Original[], files: DisclosedFile[]) =>
      some.some((one) => sharesFormatWithAnyFile(this.#formatOf(one), files))
    const isUnanswered = asked.length > 0 && asked.every((one) => unmatched.includes(one))
    const missing = missingOriginals(first)
    if (hasAltered(unmatched, missing)) return { report: first }
    if (isUnanswered && hasAltered(asked, listDisclosedFiles(first)))
      return { report: this.#verify(certificate, asked) }
    const about = [...certificate.others, ...this.others.map(({ original }) => original)]
    const found = about.filter((one) => missing.some((file) => haveSameSizeAndHashes(one, file)))
    const report =
      found.length + unmatched.length === 0
        ? first
        : this.#verify(certificate, [...given.filter((one) => !unmatched.includes(one)), ...found])
    const unused = [...unmatched, ...certificate.others.filter((one) => !found.includes(one))]
    const isInVain = isUnanswered || (unmatched.length > 0 && report.files_missing > 0)
    return {
      report: { ...report, strays: unused.map(({ path }) => path) },
      why:
        isInVain && report.result !== 'invalid'
          ? whyFileNotComparable(this.#formatOf(unmatched[0]!), listDisclosedFiles(report).length)
          : undefined,
    }
  }

  /**
   * Chooses which supplied files to verify with a certificate. With a single certificate, these are
   * all files that were supplied outside a folder. If an original is still missing, files in
   * folders are tried too if they are named after the certificate, because one may be an altered
   * original.
   */
  #findOriginals(certificate: CertificateFile): { report: Report; why?: string } {
    const those = (isMeant: (one: HashedFile) => boolean) =>
      this.others.filter(isMeant).map(({ original }) => original)
    const isAlone = this.certificates.length === 1
    const single = those(({ path }) => isAlone && !path.includes('/'))
    const answer = this.#withFiles(certificate, single)
    if (answer.report.files_missing === 0 || answer.report.result === 'invalid') return answer
    const named = those(
      (one) =>
        one.path.includes('/') && isNamedAfterCertificate(certificate, one, this.certificates),
    )
    return named.length > 0 ? this.#withFiles(certificate, [...single, ...named]) : answer
  }

  verifyCertificate(certificate: CertificateFile): VerifiedCertificate {
    const { report, why } =
      certificate.unreadable === undefined
        ? this.#findOriginals(certificate)
        : { report: unreadableCertificateReport(certificate.path, certificate.unreadable) }
    const { result, check, reason } = why
      ? { result: 'invalid' as const, check: 3, reason: why }
      : report
    return {
      ...certificate,
      report,
      result,
      failedCheck: check,
      reason,
      hasUncomparedFile: !!why,
      corrections: [],
    }
  }
}

/** Whether the certificate itself passed, even if a supplied file could not be compared. */
export const hasCertificatePassed = (certificate: VerifiedCertificate): boolean =>
  certificate.result !== 'invalid' || certificate.hasUncomparedFile

const worstResult = (results: Result[]): Result =>
  results.includes('invalid') ? 'invalid' : results.includes('incomplete') ? 'incomplete' : 'valid'

/** Compares the certificates with one another, and marks both sides of each conflict as invalid. */
const invalidateConflictingEntries = (verified: VerifiedCertificate[]): EntryConflictOrGap[] => {
  const items = verified.flatMap(({ report }, certificateIndex) =>
    report.entry && report.position && report.result !== 'invalid'
      ? [{ certificateIndex, origin: report.position.origin, entry: report.entry }]
      : [],
  )
  const findings = verified.length > 1 ? findConflictsAndGaps(items) : []
  for (const finding of findings)
    if (finding.kind === 'conflict')
      for (const certificateIndex of finding.certificates)
        if (hasCertificatePassed(verified[certificateIndex]!))
          Object.assign(verified[certificateIndex]!, {
            result: 'invalid',
            check: 9,
            reason: finding.reason,
            hasUncomparedFile: false,
          })
  return findings
}

const stringOrNull = (value: unknown) => (typeof value === 'string' ? value : null)

/** Attaches each correction to the certificate that it corrects, with its disclosed values. */
const attachCorrections = (verified: VerifiedCertificate[]): void => {
  const sound = verified.filter((one) => one.report.entry && hasCertificatePassed(one))
  const keyOf = ({ report }: VerifiedCertificate, id: string) =>
    `${report.position?.origin}\n${report.entry!.org}\n${id}`
  const byId = new Map(sound.map((one) => [keyOf(one, one.report.entry!.id), one]))
  for (const one of sound) {
    const { entry, disclosed } = one.report
    const corrected = entry!.supersedes && byId.get(keyOf(one, entry!.supersedes))
    if (!corrected) continue
    corrected.corrections.push({
      id: entry!.id,
      field: stringOrNull(disclosed.field),
      value: stringOrNull(disclosed.value),
      reason: stringOrNull(disclosed.reason),
    })
  }
}

const hashAll = async (verifier: Verifier, { others }: ClassifiedFiles, progress: () => void) => {
  const hashed: HashedFile[] = []
  for (const other of others) {
    const original = await verifier.hash(other.file, other.path)
    hashed.push({ ...other, original, format: await detectFileFormat(other) })
    progress()
  }
  return hashed
}

/** Verifies all supplied files. Throws PolicyError if the trust policy is unusable. */
export const verifyAll = async (
  dropped: DroppedFile[],
  verifier: Verifier,
  policy: Uint8Array,
  progress: (done: number, of: number) => void,
): Promise<VerificationSummary> => {
  const sorted = await classifyDropped(dropped, verifier, (done) => progress(done, dropped.length))
  const certificates = dropDuplicatePdfCertificates(sorted.certificates)
  const others = await hashAll(verifier, sorted, () => progress(dropped.length, dropped.length))
  const fileVerifier = new FileVerifier(verifier, policy, certificates, others)
  const verified: VerifiedCertificate[] = []
  let drawn = performance.now()
  for (const [i, certificate] of certificates.entries()) {
    verified.push(fileVerifier.verifyCertificate(certificate))
    if (performance.now() - drawn < 100) continue
    progress(i, certificates.length)
    await new Promise((done) => setTimeout(done)) // keeps the page responsive
    drawn = performance.now()
  }
  const findings = invalidateConflictingEntries(verified)
  attachCorrections(verified)
  // Files are compared by hash, so that a second copy of a matched file also counts as used.
  const used = new Set([...fileVerifier.usedOriginals].map(({ sm3 }) => sm3))
  const unused = others.filter(({ original }) => !used.has(original.sm3))
  const unmatched = unused.map(({ path }) => path)
  if (verified.length === 1) verified[0]!.report.strays.push(...unmatched)
  // A file that was supplied outside a folder and matches no certificate may be an altered copy of
  // an original. It makes the overall result invalid if an original is missing, or if all the files
  // besides the certificates are such unmatched files.
  const single = unused.filter(({ path }) => !path.includes('/'))
  const missing = verified.flatMap(({ report }) => missingOriginals(report))
  const mayHaveAlteredOriginal = single.some(({ format }) =>
    sharesFormatWithAnyFile(format, missing),
  )
  const isInVain = single.length > 0 && (missing.length > 0 || single.length === others.length)
  return {
    certificates: verified,
    findings,
    unmatchedFiles: verified.length > 1 ? unmatched : [],
    mayHaveAlteredOriginal,
    // Gaps in a loan's records do not affect the result, because nobody holds every record.
    result: isInVain ? 'invalid' : worstResult(verified.map(({ result }) => result)),
  }
}
