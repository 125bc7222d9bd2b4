/** One row of the field `periods`. An empty cell stands for the contract's value. */
export interface InterestPeriod {
  on: string
  from: string
  base: string
  rate: string
}
const AS_CONTRACT = '合同'

/** The server's text has a line for each period, whose last column may contain spaces. */
export const parseInterestPeriods = (text: string): InterestPeriod[] =>
  text
    .split('\n')
    .filter((line) => line.trim())
    .map((line) => {
      const [on = '', from, base, ...rate] = line.trim().split(/\s+/)
      const cell = (words = '') => (words === AS_CONTRACT ? '' : words)
      return { on, from: cell(from), base: cell(base), rate: cell(rate.join(' ')) }
    })

export const formatInterestPeriods = (rows: InterestPeriod[]): string =>
  rows
    .map(({ on, from, base, rate }) =>
      [on, from, base, rate].map((cell) => cell.replace(/\s/g, '') || AS_CONTRACT).join(' '),
    )
    .join('\n')
