import type { ClickedDocumentFact } from '../../common/court-document'
import { formatYuan } from '../../common/format'
import type { SuitPageData, DocumentFigureSource, ClaimCalculationStep } from './types'

/** The origin of a figure in a court document, as shown to the user. */
export interface FigureOrigin {
  name: string
  /** The calculation, one step on each line. */
  formula: string[]
  sources: (DocumentFigureSource & { number?: number })[]
  /** The explanation to show if there are no sources. */
  fallbackText: string
}

const NAMES: [RegExp, string][] = [
  [/^\/result\/interest \/result\/penalty/, '利息合计'],
  [/^\/result\/total/, '标的总额'],
  [/^\/result\/principal/, '尚欠本金'],
  [/^\/result\/interest/, '期内利息'],
  [/^\/result\/penalty/, '罚息'],
  [/^\/result\/compound/, '复利'],
  [/^\/result\/costs/, '实现债权的费用'],
  [/^\/result\/notes/, '后续计息的基数和利率'],
  [/^\/result\/steps/, '逐段计算'],
  [/^\/claim\/cutoff/, '计息截止日'],
  [/^\/claim\/notes/, '利率约定'],
  [/^\/notes/, '借据'],
  [/^\/overdue_since/, '逾期起始日'],
  [/^\/reminded_on/, '最近一次催收'],
  [/^\/plaintiff\/agents/, '委托诉讼代理人'],
  [/^\/plaintiff/, '原告'],
  [/^\/defendants\/\d+\/guarantee/, '保证'],
  [/^\/defendants/, '被告'],
  [/^\/contract\/clauses/, '合同条款'],
  [/^\/contract/, '借款合同'],
  [/^\/collateral/, '担保物'],
  [/^\/own_/, '补充内容'],
  [/^\/(evidence|annexes)/, '证据清单'],
  [/^\/court/, '受诉法院'],
  [/^\/date/, '落款日期'],
  [/^\/mediation/, '是否考虑先行调解'],
]

const KINDS = ['interest', 'penalty', 'compound'] as const

/** Returns the formula that the interest table prints for this step. */
export const formulaOfStep = (step: ClaimCalculationStep): string =>
  step.printed_formula ?? step.formula ?? ''

const calculationLinesForFigure = (jsonPointers: string, page: SuitPageData): string[] => {
  const result = page.suit?.result
  if (!result) return []
  const line = (step: ClaimCalculationStep) =>
    `${formulaOfStep(step)} = ${formatYuan(step.amount)} 元`
  const single = /^\/result\/steps\/(\d+)\//.exec(jsonPointers)
  if (single) {
    const step = result.steps[+single[1]!]
    return step?.formula ? [line(step)] : []
  }
  if (jsonPointers === '/result/total')
    return [
      `本金 ${formatYuan(result.principal)} + 期内利息 ${formatYuan(result.interest)} + 罚息 ${formatYuan(result.penalty)}` +
        ` + 复利 ${formatYuan(result.compound)} + 费用 ${formatYuan(result.costs)}`,
    ]
  const kinds = KINDS.filter((kind) => jsonPointers.split(' ').includes(`/result/${kind}`))
  return result.steps.filter((step) => kinds.some((kind) => kind === step.kind)).map(line)
}

const describeFigureSource = (jsonPointers: string): string => {
  if (/^\/(plaintiff|court|mediation)/.test(jsonPointers)) return '本行的诉讼设置'
  if (/^\/own_/.test(jsonPointers)) return '经办人补充的内容，未与记录核对'
  if (/^\/date/.test(jsonPointers)) return '起草日期'
  if (/^\/(result|claim|notes|overdue_since|reminded_on)/.test(jsonPointers))
    return '根据该笔贷款的存证记录计算，逐段算式见“欠款计算”'
  if (/^\/(evidence|annexes)/.test(jsonPointers)) return '起草时自动归集并逐件核验'
  return '合同文本的设置，或经办人填写的内容'
}

export const traceFigureOrigin = (
  figure: ClickedDocumentFact,
  page: SuitPageData,
  sources: Record<string, DocumentFigureSource>,
): FigureOrigin => {
  const pointers = figure.sources.split(' ')
  const found = pointers.flatMap((pointer) => sources[pointer] ?? [])
  const numbered = found.map((source) => {
    const at = page.evidence.findIndex((item) => item.id === source.id)
    return { ...source, number: at < 0 ? undefined : at + 1 }
  })
  return {
    name:
      found.length === 1
        ? found[0]!.label
        : (NAMES.find(([pattern]) => pattern.test(figure.sources))?.[1] ?? '本项'),
    formula: calculationLinesForFigure(figure.sources, page),
    sources: numbered,
    fallbackText: found.length ? '' : describeFigureSource(figure.sources),
  }
}
