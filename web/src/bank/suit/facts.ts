import { nameOf, type Finding, type SuitText } from './types'

/** A fact that no record says: staff know it, or look it up in the register. */
export interface Ask {
  pointer: string
  label: string
  /** Whom it is about. */
  of: string
  choices?: string[]
  /** What the last draft had there. */
  known: string
  why: string
}

const TYPES =
  '有限责任公司 股份有限公司 上市公司 其他企业法人 事业单位 社会团体 基金会 社会服务机构 ' +
  '机关法人 农村集体经济组织法人 城镇农村的合作经济组织法人 基层群众性自治组织法人 ' +
  '个人独资企业 合伙企业 不具有法人资格的专业服务机构'
const CHOICES: [RegExp, string][] = [
  [/\/type$/, TYPES],
  [/\/ownership$/, '国有 国有控股 国有参股 民营 其他'],
  [/^\/mediation$/, '是 否 暂不确定'],
]
/** Codes of findings that an answer to a single member mends. */
const ASKED: Finding['code'][] = ['missing', 'form', 'text', 'number']
/** These are whole objects, which take more than an answer. */
const WHOLE = /\/(guarantee|head|operator|service|agents|clauses|jurisdiction)$/

const valueAt = (suit: unknown, pointer: string): unknown =>
  pointer
    .split('/')
    .slice(1)
    .reduce<unknown>((at, step) => (at as Record<string, unknown> | undefined)?.[step], suit)

export const isAsked = (finding: Finding): boolean =>
  finding.source === 'paper' &&
  ASKED.includes(finding.code) &&
  /^\/(defendants\/\d+|contract|mediation|collateral)/.test(finding.place) &&
  !WHOLE.test(finding.place)

/** suit: as it lacks them; before: the last draft, where there is one. */
export const asksOf = (findings: Finding[], suit?: SuitText, before?: SuitText): Ask[] =>
  findings.filter(isAsked).map((finding) => {
    const index = /^\/defendants\/(\d+)/.exec(finding.place)
    const defendant = index && suit?.defendants?.[+index[1]!]
    const known = valueAt(before, finding.place) ?? valueAt(suit, finding.place)
    return {
      pointer: finding.place,
      label: finding.lacks ?? finding.words,
      of: defendant ? nameOf(defendant) : '',
      choices: CHOICES.find(([pattern]) => pattern.test(finding.place))?.[1].split(' '),
      known: typeof known === 'string' || typeof known === 'number' ? String(known) : '',
      why: finding.effect,
    }
  })

/** A period in months is a number, or none was agreed. */
const valueOf = (pointer: string, text: string): unknown => {
  if (!pointer.endsWith('/months')) return text
  return /^\d+$/.test(text) ? Number(text) : null
}

/** The answers as members of the suit. A defendant is known by his number, not by his place. */
export const answersOf = (given: Record<string, string>, suit?: SuitText): object => {
  const answers: Record<string, unknown> = {}
  const defendants = new Map<number, Record<string, unknown>>()
  for (const [pointer, text] of Object.entries(given)) {
    if (!text.trim()) continue
    const steps = pointer.split('/').slice(1)
    let at = answers
    if (steps[0] === 'defendants') {
      const index = Number(steps[1])
      const d = suit?.defendants?.[index]
      const number = d?.credit_code ? { credit_code: d.credit_code } : { id_number: d?.id_number }
      if (!defendants.has(index)) defendants.set(index, { ...number })
      at = defendants.get(index)!
      steps.splice(0, 2)
    }
    for (const step of steps.slice(0, -1)) at = (at[step] ??= {}) as Record<string, unknown>
    at[steps.at(-1)!] = valueOf(pointer, text.trim())
  }
  if (defendants.size) answers.defendants = [...defendants.values()]
  return answers
}
