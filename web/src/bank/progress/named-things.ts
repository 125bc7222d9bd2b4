/**
 * Tells what the rows of the table mean by their things' names. The server sees one row at a time, so
 * only the table knows that two rows 工资账户 are two accounts, and it asks before it sends them.
 */
import type { components } from '../../api/bank'
import type { Values } from '../ui/types'

type Known = Pick<components['schemas']['ProgressRow'], 'things' | 'terms'>
type Thing = NonNullable<Known['things']>[number]
export type Choice = Thing['picks'][number]

export interface NamedRow {
  values: Values
  /** The officer's own tick, if he has changed it. */
  tick?: boolean
}
export interface ThingMatch {
  /** Why the row writes nothing unless it is ticked. */
  skipped?: string
  /** The thing that the row is about, or NEW_THING. Without it, the server goes by the name. */
  pick?: string
  /** Set if a person must say what the row is about. */
  choices?: Choice[]
}
export const NEW_THING = 'new'
export const WAITING = '轮候'

const fitsOwner = (owners = '', owner = '') =>
  !owners || !owner || owners === owner || owners.split('、').includes(owner)

const namesakesOf = ({ things = [] }: Known, { thing, owner, on = '' }: Values) =>
  things.filter(
    ({ name, owners, gone_on: goneOn }) =>
      name === thing && fitsOwner(owners, owner) && (goneOn === undefined || on < goneOn),
  )

const ask = (namesakes: Thing[]): ThingMatch => ({
  choices: [...namesakes.flatMap(({ picks }) => picks), { pick: NEW_THING, label: '另一项财产' }],
})

/** Each stored entry repeats one row at most. Rows that name its owner come first. */
const findRepeatedRows = ({ terms = [] }: Known, rows: NamedRow[]) => {
  const left = new Map(terms.map((term) => [[term.freeze, term.on, term.until].join(), term]))
  const repeated = new Set<NamedRow>()
  for (const fits of [(a = '', b = '') => a === b, fitsOwner])
    for (const row of rows.filter((one) => !repeated.has(one))) {
      const { thing, owner, rank, on, until } = row.values
      const [key] =
        [...left].find(
          ([, term]) =>
            term.name === thing &&
            fits(term.owner, owner) &&
            !!term.is_waiting === (rank === WAITING) &&
            term.on === on &&
            (term.until ?? '') === (until ?? ''),
        ) ?? []
      if (key && left.delete(key)) repeated.add(row)
    }
  return repeated
}

/** Returns the match of each of one suit's rows of freezes. */
export const matchFreezes = (known: Known, rows: NamedRow[]): ThingMatch[] => {
  const repeated = findRepeatedRows(known, rows)
  const written = rows.filter((row) => row.tick ?? !repeated.has(row))
  return rows.map((row) => {
    if (repeated.has(row) && !row.tick) return { skipped: '此前已登记，不再重复' }
    const namesakes = namesakesOf(known, row.values)
    const [first] = namesakes
    if (!first) return { pick: NEW_THING }
    const hasRival = written.some(
      (other) => other !== row && namesakesOf(known, other.values).includes(first),
    )
    const isClear = namesakes.length === 1 && !first.was_frozen && !hasRival
    return isClear ? { pick: first.id } : ask(namesakes)
  })
}

/** A measure is about the only thing of its name that its debtor may own. */
export const matchMeasures = (known: Known, rows: NamedRow[]): ThingMatch[] =>
  rows.map(({ values }) => {
    const namesakes = namesakesOf(known, { ...values, owner: values.party ?? '' })
    return namesakes.length > 1 ? ask(namesakes) : {}
  })
