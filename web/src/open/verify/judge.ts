import type { Check, Original, Report, Result, Verifier } from 'verify-core'
import { compare, type Finding } from './compare'
import type { Dropped } from './dropped'
import { formatOf, formatOfName, hasFormat, uncomparedReason, type Format } from './format'
import { sortDropped, type Certificate, type Sorted } from './sort'

/** Verifies what was given as `guzheng verify` does, without any of it leaving the page. */

export interface Correction {
  id: string
  /** What it does not disclose is null. */
  field: string | null
  value: string | null
  reason: string | null
}
export interface Judged extends Certificate {
  report: Report
  /** The comparison's word comes last, and counts. */
  result: Result
  check: number | null
  reason: string | null
  /** The certificate is sound, and `reason` says why a given file was compared with nothing. */
  isUncompared: boolean
  /** Later records among the given ones that correct it; it stays what was fixed then. */
  corrections: Correction[]
}
export interface Judgement {
  certificates: Judged[]
  findings: Finding[]
  /** Of several certificates: other files that are no original of any. */
  strays: string[]
  /** One of them, given singly, may be the missing original of a certificate, altered. */
  isAltered: boolean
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

/** Of what has a form that holds no certificate: check 1 has failed. */
const reportOf = (name: string, reason: string): Report => ({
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
const stemOf = (path: string) => path.replace(/(\.gzcert)?(\.pdf|\.zip)?$/, '')

/** In a folder names say whose an original is: X-… beside X.gzcert, files/X/…; of a package that was
 * unpacked, files/…. The longest name wins. */
const isNamedFor = (certificate: Certificate, other: Dropped, all: Certificate[]): boolean => {
  const stem = stemOf(certificate.path)
  const folder = folderOf(certificate.path)
  if (other.path.startsWith(`${folder}files/${stem.slice(folder.length)}/`)) return true
  if (stem === `${folder}certificate` && other.path.startsWith(`${folder}files/`)) return true
  const isOf = (name: string) =>
    other.path.startsWith(`${name}-`) && !other.path.slice(name.length).includes('/')
  return (
    isOf(stem) && !all.some(({ path }) => stemOf(path).length > stem.length && isOf(stemOf(path)))
  )
}

const isEqual = (a: Uint8Array, b: Uint8Array) =>
  a.length === b.length && a.every((byte, i) => byte === b[i])

/** A certificate that was given in another form too says nothing more. */
const withoutCopies = (all: Certificate[]): Certificate[] => {
  const plain = new Map<number, Certificate[]>()
  for (const one of all)
    if (one.form === 'gzcert')
      plain.set(one.gzcert.length, [...(plain.get(one.gzcert.length) ?? []), one])
  return all.filter(
    (one) =>
      one.form !== 'pdf' ||
      one.unreadable !== undefined ||
      !plain.get(one.gzcert.length)?.some((other) => isEqual(one.gzcert, other.gzcert)),
  )
}

interface Hashed extends Dropped {
  original: Original
  format: Format
}
type Content = Pick<Original, 'size' | 'sm3' | 'sha256'>
type Disclosed = Content & { media_type: string }

const isSame = (a: Content, b: Content): boolean =>
  a.size === b.size && a.sm3 === b.sm3 && a.sha256 === b.sha256

const filesOf = ({ disclosed }: Report): Disclosed[] =>
  Object.entries(disclosed)
    .filter(([name]) => name.startsWith('file/'))
    .map(([, value]) => (value ?? {}) as Disclosed)

/** The disclosed files that are not among the given ones. */
const missingOf = (report: Report): Disclosed[] =>
  filesOf(report).filter((file) => !report.originals.some((original) => isSame(original, file)))

const fits = (report: Report, given: Original) => filesOf(report).some((f) => isSame(f, given))
const mayBeAltered = (format: Format, files: Disclosed[]) =>
  files.some((file) => hasFormat(format, file.media_type))

class Judge {
  readonly used = new Set<Original>()
  readonly #formats: Map<Original, Format>
  constructor(
    readonly verifier: Verifier,
    readonly policy: Uint8Array,
    readonly certificates: Certificate[],
    readonly others: Hashed[],
  ) {
    this.#formats = new Map(others.map(({ original, format }) => [original, format]))
  }

  #verify({ gzcert, path }: Certificate, originals: Original[]): Report {
    for (const original of originals) this.used.add(original)
    return this.verifier.verify(gzcert, this.policy, originals, path)
  }

  #formatOf(original: Original): Format {
    return this.#formats.get(original) ?? formatOfName(original.path)
  }

  /** As complete_files of src/app/verify/verifier.c: `asked` are the files that are meant for this
   * certificate. Of all others, those count that are its originals. */
  #withFiles(certificate: Certificate, asked: Original[]): { report: Report; why?: string } {
    const given = [...certificate.originals, ...asked]
    const first = this.#verify(certificate, given)
    if (first.checks[2]!.outcome === 'not_reached') return { report: first }
    const strays = [...asked, ...certificate.originals].filter((one) => !fits(first, one))
    const hasAltered = (some: Original[], files: Disclosed[]) =>
      some.some((one) => mayBeAltered(this.#formatOf(one), files))
    const isUnanswered = asked.length > 0 && asked.every((one) => strays.includes(one))
    const missing = missingOf(first)
    if (hasAltered(strays, missing)) return { report: first }
    if (isUnanswered && hasAltered(asked, filesOf(first)))
      return { report: this.#verify(certificate, asked) }
    const about = [...certificate.others, ...this.others.map(({ original }) => original)]
    const found = about.filter((one) => missing.some((file) => isSame(one, file)))
    const report =
      found.length + strays.length === 0
        ? first
        : this.#verify(certificate, [...given.filter((one) => !strays.includes(one)), ...found])
    const unused = [...strays, ...certificate.others.filter((one) => !found.includes(one))]
    const isInVain = isUnanswered || (strays.length > 0 && report.files_missing > 0)
    return {
      report: { ...report, strays: unused.map(({ path }) => path) },
      why:
        isInVain && report.result !== 'invalid'
          ? uncomparedReason(this.#formatOf(strays[0]!), filesOf(report).length)
          : undefined,
    }
  }

  /** Files that were given singly with one certificate are all meant for it; in a folder, where an
   * original is missing, those that have its name: they may be the original, altered. */
  #findOriginals(certificate: Certificate): { report: Report; why?: string } {
    const those = (isMeant: (one: Hashed) => boolean) =>
      this.others.filter(isMeant).map(({ original }) => original)
    const isAlone = this.certificates.length === 1
    const single = those(({ path }) => isAlone && !path.includes('/'))
    const answer = this.#withFiles(certificate, single)
    if (answer.report.files_missing === 0 || answer.report.result === 'invalid') return answer
    const named = those(
      (one) => one.path.includes('/') && isNamedFor(certificate, one, this.certificates),
    )
    return named.length > 0 ? this.#withFiles(certificate, [...single, ...named]) : answer
  }

  judge(certificate: Certificate): Judged {
    const { report, why } =
      certificate.unreadable === undefined
        ? this.#findOriginals(certificate)
        : { report: reportOf(certificate.path, certificate.unreadable) }
    const { result, check, reason } = why
      ? { result: 'invalid' as const, check: 3, reason: why }
      : report
    return { ...certificate, report, result, check, reason, isUncompared: !!why, corrections: [] }
  }
}

/** Nothing speaks against the certificate itself, whatever files were given with it. */
export const isSound = (one: Judged): boolean => one.result !== 'invalid' || one.isUncompared

const worst = (results: Result[]): Result =>
  results.includes('invalid') ? 'invalid' : results.includes('incomplete') ? 'incomplete' : 'valid'

/** What contradicts another certificate is not to be relied on either. */
const applyFindings = (judged: Judged[]): Finding[] => {
  const items = judged.flatMap(({ report }, at) =>
    report.entry && report.position && report.result !== 'invalid'
      ? [{ at, origin: report.position.origin, entry: report.entry }]
      : [],
  )
  const findings = judged.length > 1 ? compare(items) : []
  for (const finding of findings)
    if (finding.kind === 'conflict')
      for (const at of finding.certificates)
        if (isSound(judged[at]!))
          Object.assign(judged[at]!, {
            result: 'invalid',
            check: 9,
            reason: finding.reason,
            isUncompared: false,
          })
  return findings
}

const asText = (value: unknown) => (typeof value === 'string' ? value : null)

/** Which value a correction is about, as its own certificate says it. */
const noteCorrections = (judged: Judged[]): void => {
  const sound = judged.filter((one) => one.report.entry && isSound(one))
  const keyOf = ({ report }: Judged, id: string) =>
    `${report.position?.origin}\n${report.entry!.org}\n${id}`
  const byId = new Map(sound.map((one) => [keyOf(one, one.report.entry!.id), one]))
  for (const one of sound) {
    const { entry, disclosed } = one.report
    const corrected = entry!.supersedes && byId.get(keyOf(one, entry!.supersedes))
    if (!corrected) continue
    corrected.corrections.push({
      id: entry!.id,
      field: asText(disclosed.field),
      value: asText(disclosed.value),
      reason: asText(disclosed.reason),
    })
  }
}

const hashAll = async (verifier: Verifier, { others }: Sorted, progress: () => void) => {
  const hashed: Hashed[] = []
  for (const other of others) {
    const original = await verifier.hash(other.file, other.path)
    hashed.push({ ...other, original, format: await formatOf(other) })
    progress()
  }
  return hashed
}

/** Throws PolicyError where the policy cannot be used. */
export const judgeAll = async (
  dropped: Dropped[],
  verifier: Verifier,
  policy: Uint8Array,
  progress: (done: number, of: number) => void,
): Promise<Judgement> => {
  const sorted = await sortDropped(dropped, verifier, (done) => progress(done, dropped.length))
  const certificates = withoutCopies(sorted.certificates)
  const others = await hashAll(verifier, sorted, () => progress(dropped.length, dropped.length))
  const judge = new Judge(verifier, policy, certificates, others)
  const judged: Judged[] = []
  let drawn = performance.now()
  for (const [i, certificate] of certificates.entries()) {
    judged.push(judge.judge(certificate))
    if (performance.now() - drawn < 100) continue
    progress(i, certificates.length)
    await new Promise((done) => setTimeout(done)) // the page stays alive
    drawn = performance.now()
  }
  const findings = applyFindings(judged)
  noteCorrections(judged)
  const used = new Set([...judge.used].map(({ sm3 }) => sm3)) // a copy of an original is one too
  const unused = others.filter(({ original }) => !used.has(original.sm3))
  const strays = unused.map(({ path }) => path)
  if (judged.length === 1) judged[0]!.report.strays.push(...strays)
  // What was given singly and is no original may be one that is missing, altered. As a paper too
  // many it does no harm, but only beside all originals, and beside one at least.
  const single = unused.filter(({ path }) => !path.includes('/'))
  const missing = judged.flatMap(({ report }) => missingOf(report))
  const isAltered = single.some(({ format }) => mayBeAltered(format, missing))
  const isInVain = single.length > 0 && (missing.length > 0 || single.length === others.length)
  return {
    certificates: judged,
    findings,
    strays: judged.length > 1 ? strays : [],
    isAltered,
    // Records of the loan that are not among these are a note: nobody ever holds them all.
    result: isInVain ? 'invalid' : worst(judged.map(({ result }) => result)),
  }
}
