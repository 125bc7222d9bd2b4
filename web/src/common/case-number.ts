/**
 * Reads a court's case number, such as （2026）鲁9902民初12号, in any spelling. The server has the same
 * reader in base/case_number.h, and tests/vectors/case-numbers.jsonl tests both.
 */
export type CaseType = 'trial' | 'appeal' | 'enforcement' | 'resumption' | 'freeze' | 'other'
export interface CaseNumber {
  year: number
  /** 鲁9902. It is empty if the writer has left the court out. */
  court: string
  /** 民初 */
  code: string
  type: CaseType
  /** It has no leading zeros. A range or list has all its serials, as in 810-812. */
  serial: string
  isSeveral: boolean
  /** The number as courts print it, without a suffix such as 之一. */
  printed: string
}

/** The first pattern that fits gives the type. Numbers from before 2016 have further words. */
const TYPES: [RegExp, CaseType][] = [
  [/刑|行初|行终|执异|执复|执监/, 'other'],
  [/[执财诉民证行]保|保字/, 'freeze'],
  [/执恢|恢执|恢字/, 'resumption'],
  [/执/, 'enforcement'],
  [/终/, 'appeal'],
  [/初/, 'trial'],
]
const TYPES_OF_STEP: Record<string, CaseType[]> = {
  accepted: ['trial'],
  appeal_decided: ['appeal'],
  enforcement_numbered: ['enforcement', 'resumption'],
}

const HAN = '(?:(?!号)[一-龥])'
const GAP = '[ /~.+-]*'
const FURTHER_SERIAL = '(?: *号 *[、~—至及和-]|[ /.+,、~—至及和-])[ /.+,、~—至及和-]*\\d+'
const NUMBER = new RegExp(
  `^ *\\(? *(\\d{4}) *\\)?年?${GAP}(?!年)(?:(${HAN}${GAP}\\d[\\dA-Za-z]*)${GAP})?` +
    `(${HAN}${GAP}(?:(?:${HAN}|[A-Za-z]|\\(${HAN}\\))${GAP}){0,11})` +
    `(\\d+)((?:${FURTHER_SERIAL})*) *(?:号(?:之${HAN}{1,3})?)? *$`,
)

const fold = (text: string) =>
  text
    .replace(/[！-～]/g, (wide) => String.fromCharCode(wide.charCodeAt(0) - 0xfee0))
    .replace(/[[〔【〖﹙﹝]/g, '(')
    .replace(/[\]〕】〗﹚﹞]/g, ')')
    .replace(/[–−]/g, '-')
    .replace(/\s/g, ' ')
const withoutGaps = (text: string) => text.replace(/[ /~.+()-]/g, '')

/** A high court, and any court before 2016, has no digits. Its name ends where the type begins. */
const sizeOfCourt = (words: string) => {
  const [first = -1, second = -1] = [...words.matchAll(/[民商经执财刑行仲破]/g)].map((m) => m.index)
  return first === 0 ? Math.max(second, 0) : Math.max(first, 1)
}

/** Returns undefined unless the whole text is a number. Its brackets and 号 may be missing. */
export const readCaseNumber = (text: string): CaseNumber | undefined => {
  const [, year, digits = '', spaced = '', serial = '', further = ''] =
    NUMBER.exec(fold(text)) ?? []
  if (!year) return undefined
  const [numbered, words] = [withoutGaps(digits), withoutGaps(spaced)]
  const bare = words.replace(/[字第]/g, '')
  const split = numbered ? 0 : sizeOfCourt(bare)
  if (bare.length <= split) return undefined
  const rest = further.replace(
    /(\D+)(\d+)/g,
    (_, marks: string, next: string) => (marks.replace(/[ 号]/g, '') || '、') + next,
  )
  return {
    year: Number(year),
    court: numbered + bare.slice(0, split),
    code: bare.slice(split),
    type: TYPES.find(([pattern]) => pattern.test(words))?.[1] ?? 'other',
    serial: serial.replace(/^0+(?=\d)/, '') + rest,
    isSeveral: !!rest,
    printed: `（${year}）${numbered}${words}${serial}${rest}号`,
  }
}

/** Two spellings of one number have the same key. A text that is no number has ''. */
export const caseNumberKey = (text = ''): string => {
  const number = readCaseNumber(text)
  return number ? `${number.year}${number.court}${number.code}${number.serial}` : ''
}

/** Whether this step gives a case a number of this type. */
export const stepAllowsNumber = (event: string, { type }: CaseNumber): boolean =>
  !!TYPES_OF_STEP[event]?.includes(type)

/** Removes the blanks inside each number of a running text, as a PDF's text has them. */
export const closeUpCaseNumbers = (text: string): string =>
  text.replace(/[(（[【〔][^(（[【〔号\n]{6,40}号/g, (spaced) => {
    const closed = spaced.replace(/\s/g, '')
    return readCaseNumber(closed) ? closed : spaced
  })
