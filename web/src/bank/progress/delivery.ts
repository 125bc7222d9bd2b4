/** Unpacks a court's delivery, and gives each paper to its rows of the table. */
import { ref, shallowReactive } from 'vue'
import type { components } from '../../api/bank'
import { postForm } from '../../common/client'
import { ZipExtractor, listZipMembers } from '../../open/verify/zip'
import { filePath } from '../intake/file-selection'
import { isOpen, type ProgressRow, type ProgressTable } from './table'

type PaperMatch = components['schemas']['PaperMatch']
interface DeliveredFile {
  /** With its ZIP and folders, since the papers of all cases have the same names. */
  path: string
  file?: File
  why?: string
}
export interface DeliveredPaper extends DeliveredFile, Omit<PaperMatch, 'cases'> {
  candidates: ProgressRow[]
}

const MIB = 1024 * 1024
const FILE_MAX = 20 * MIB
const FILES_MAX = 3000
const UNPACKED_MAX = 1024 * MIB
/** One request holds one of the server's threads, and its body is held in memory. */
const BATCH = { files: 20, size: 40 * MIB }
const TOO_LARGE = '超过 20 MB：请压缩'
const BAD_ZIP = '压缩包已损坏或有密码：请解压后拖入'

const baseName = (path: string) => path.replace(/^.*[/\\]/, '')
const isLitter = (path: string) =>
  /__MACOSX/.test(path) || /^(\.|$|thumbs\.db$|desktop\.ini$)/i.test(baseName(path))

async function* unpack(dropped: File): AsyncGenerator<DeliveredFile> {
  const path = filePath(dropped)
  if (isLitter(path)) return
  if (!/\.zip$/i.test(path))
    return yield dropped.size > FILE_MAX ? { path, why: TOO_LARGE } : { path, file: dropped }
  const members = await listZipMembers(dropped).catch(() => undefined)
  if (!members) return yield { path, why: BAD_ZIP }
  const extractor = new ZipExtractor(dropped)
  for (const member of members.filter(({ name }) => !isLitter(name))) {
    const isRead = member.isSupported && member.size <= FILE_MAX
    const content = isRead && (await extractor.readBytes(member, FILE_MAX).catch(() => undefined))
    yield {
      path: `${path}/${member.name}`,
      ...(content
        ? { file: new File([content], baseName(member.name)) }
        : { why: member.size > FILE_MAX ? TOO_LARGE : BAD_ZIP }),
    }
  }
}

const unpackAll = async (dropped: File[]): Promise<DeliveredFile[]> => {
  const files: DeliveredFile[] = []
  let size = 0
  for (const one of dropped)
    for await (const file of unpack(one)) {
      size += file.file?.size ?? 0
      if (files.push(file) > FILES_MAX || size > UNPACKED_MAX)
        throw new Error('每次至多 3,000 个文件，解压后合计不超过 1 GB：请分批拖入')
    }
  return files
}

const batchesOf = (files: DeliveredFile[]): DeliveredFile[][] => {
  const batches: DeliveredFile[][] = []
  let size = Infinity
  for (const one of files) {
    size += one.file!.size
    if (size > BATCH.size || batches.at(-1)!.length === BATCH.files) {
      batches.push([])
      size = one.file!.size
    }
    batches.at(-1)!.push(one)
  }
  return batches
}

export const createDelivery = (table: ProgressTable) => {
  const suits = [...new Map(table.rows.map((row) => [row.reference, row])).values()]
  const others = [...new Set(table.otherNames)]
  const papers = shallowReactive<DeliveredPaper[]>([])
  const reading = ref<{ done: number; of?: number }>()
  const refusal = ref('')

  const rowsWith = ({ file }: DeliveredPaper) =>
    table.rows.filter((row) => file && row.paper === file)
  const attach = (paper: DeliveredPaper, row: ProgressRow) =>
    table.attach(
      row,
      paper.file!,
      paper.is_number_proposed && paper.case_no ? { case_no: paper.case_no } : {},
    )

  const read = async (batch: DeliveredFile[]): Promise<DeliveredPaper[]> => {
    const form = new FormData()
    const cases = suits.map(({ case_no, enforcement_no, defendants }) => ({
      case_no,
      enforcement_no,
      defendants,
    }))
    form.append(
      'event',
      JSON.stringify({ event: table.step.event, cases, other_borrowers: others }),
    )
    for (const [i, { file }] of batch.entries()) form.append(`paper/${i + 1}`, file!, 'paper')
    const answer = await postForm('/api/with-files/delivered-papers', form)
    return (answer as components['schemas']['PaperMatches']).papers.map((match, i) => ({
      ...batch[i]!,
      ...match,
      candidates: table.rows.filter((row) =>
        match.cases.some((at) => suits[at]!.reference === row.reference),
      ),
    }))
  }

  /** A case's number does not tell which defendant or freeze is meant, nor which paper counts. */
  const doubtAbout = (paper: DeliveredPaper, arrived: DeliveredPaper[]): string | undefined => {
    const { candidates } = paper
    if (paper.outcome !== 'matched')
      return paper.why ?? (candidates.length ? '请核对所属案件' : '未找到对应的案件')
    const hasSeveralRows = new Set(candidates.map((row) => row.reference)).size < candidates.length
    if (hasSeveralRows && !table.step.is_repeatable)
      return candidates.some((row) => row.thing) ? '该案有多项财产' : '该案有多名被告'
    const rivals = arrived.filter((other) => other !== paper && other.outcome === 'matched')
    const isTaken = (row: ProgressRow) =>
      row.paper || rivals.some((other) => other.candidates.includes(row))
    return candidates.some(isTaken) ? '该案有多份文书' : undefined
  }

  const place = (arrived: DeliveredPaper[]) => {
    const inUse = papers.filter((one) => one.outcome === 'undecided' || rowsWith(one).length)
    const seen = new Set(inUse.map(({ sm3 }) => sm3))
    for (const paper of arrived) {
      const isCopy = !!paper.sm3 && seen.has(paper.sm3)
      if (isCopy || (paper.outcome === 'matched' && !paper.candidates.some(isOpen)))
        paper.outcome = 'unused'
      paper.candidates = paper.candidates.filter(isOpen)
      seen.add(paper.sm3)
    }
    const wanted = arrived.filter(({ outcome }) => outcome === 'matched' || outcome === 'undecided')
    const doubts = wanted.map((paper) => doubtAbout(paper, wanted))
    for (const [i, paper] of wanted.entries())
      if (doubts[i]) Object.assign(paper, { outcome: 'undecided', why: doubts[i] })
      else for (const row of paper.candidates) attach(paper, row)
    papers.push(...arrived)
  }

  /** No row changes until every file is read, because a later paper may fit the same row. */
  const add = async (dropped: File[]) => {
    if (reading.value) return
    refusal.value = ''
    reading.value = { done: 0 }
    try {
      const files = await unpackAll(dropped)
      const arrived = files
        .filter(({ file }) => !file)
        .map((one): DeliveredPaper => ({ ...one, outcome: 'faulty', candidates: [] }))
      for (const batch of batchesOf(files.filter(({ file }) => file))) {
        reading.value = { done: arrived.length, of: files.length }
        arrived.push(...(await read(batch)))
      }
      place(arrived)
    } catch (error) {
      refusal.value = `本次拖入的文件未对应。${(error as Error).message}`
    }
    reading.value = undefined
  }

  /** Moves a paper to a row and to the other loans of its case, or takes it back. */
  const choose = (paper: DeliveredPaper, chosen?: ProgressRow) => {
    for (const row of rowsWith(paper).filter(isOpen)) table.detach(row)
    const isSameCase = (row: ProgressRow) =>
      !row.party &&
      !!row.case_no &&
      row.case_no === chosen?.case_no &&
      row.court === chosen.court &&
      row.thing === chosen.thing &&
      !(table.step.is_repeatable && row.paper)
    for (const row of table.rows.filter(isOpen))
      if (row === chosen || isSameCase(row)) attach(paper, row)
  }

  return { papers, reading, refusal, rowsWith, add, choose }
}
