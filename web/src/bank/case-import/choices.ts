import { isDebtPart, needsConfirmation } from './debt-parts'
import type { Choices, Column, Sheet, Survey } from './types'

type SheetChoice = NonNullable<Choices['sheets']>[number]

const answersOf = (sheet: Sheet): NonNullable<SheetChoice['fields']> =>
  sheet.questions
    .filter(({ origin }) => origin)
    .map(({ field, value, column, origin }) => ({
      field,
      value,
      column,
      ...(origin === 'remembered' && { remembered: true }),
    }))

/** Everything that the survey shows as chosen, for the server to read the same files again. */
export const choicesOf = (survey: Survey): Choices => ({
  sheets: survey.sheets.map((sheet) => ({
    name: sheet.name,
    kind: sheet.kind,
    debt: { total: sheet.debt?.total },
    fields: answersOf(sheet),
    columns: sheet.columns.map((column) => ({
      heading: column.heading,
      use: column.use,
      unit: column.unit,
      confirmed: !needsConfirmation(survey.kinds, sheet, column),
    })),
  })),
  words: survey.words.flatMap(({ field, words }) =>
    words.flatMap(({ word, means }) => (means === undefined ? [] : [{ field, word, means }])),
  ),
  debts: survey.sheets.flatMap(({ debt }) =>
    debt?.question?.amount
      ? [{ loan: debt.question.loan, amount: debt.question.amount, reason: debt.reason }]
      : [],
  ),
})

const columnOf = (sheet: Sheet, heading: string) =>
  sheet.columns.find((column) => column.heading === heading)
const sharedN = (a: Sheet, b: Sheet) => a.columns.filter((c) => columnOf(b, c.heading)).length

/** A saved copy may have another name, so a sheet is known by most of its headings. A sheet that was
 * left out is known by its name too, because last year's looks like this year's. */
const predecessorOf = (sheet: Sheet, replaced: Survey) =>
  replaced.sheets
    .filter((old) => 2 * sharedN(old, sheet) > Math.max(old.columns.length, sheet.columns.length))
    .filter((old) => old.name === sheet.name || old.kind !== 'none')
    .sort(
      (a, b) =>
        Number(b.name === sheet.name) - Number(a.name === sheet.name) ||
        sharedN(b, sheet) - sharedN(a, sheet),
    )[0]

/** The person may have converted the amounts. So a unit holds only if the file states the same one,
 * and its tick only if the server reads the new file in that unit too. A sum is confirmed anew. */
const carryColumn = (kinds: Survey['kinds'], old: Sheet, sheet: Sheet, column: Column) => {
  const before = columnOf(old, column.heading)
  if (!before) return []
  const isSameUse = before.use === column.use
  const isSameUnit = isSameUse && before.unit === column.unit
  const isStatedAlike = before.stated_unit === column.stated_unit && !sheet.unit_doubt
  const isTicked = isStatedAlike && !before.needs_confirmation && !isDebtPart(kinds, old, before)
  return {
    heading: column.heading,
    use: before.use,
    unit: isStatedAlike ? before.unit : undefined,
    confirmed: isSameUnit && (isTicked || !needsConfirmation(kinds, sheet, column)),
  }
}

const carrySheet = (kinds: Survey['kinds'], old: Sheet, sheet: Sheet): SheetChoice => {
  const inTitle = sheet.questions.filter(({ origin }) => origin === 'guessed')
  const total = old.debt?.total
  const hasNewColumns = sharedN(old, sheet) < sheet.columns.length
  const holdsTotal = total ? !!columnOf(sheet, total) : !hasNewColumns
  return {
    name: sheet.name,
    kind: old.kind,
    debt: { total: holdsTotal ? total : undefined },
    fields: answersOf(old).filter(
      ({ field, column }) =>
        !inTitle.some((asked) => asked.field === field) && (!column || columnOf(sheet, column)),
    ),
    columns: sheet.columns.flatMap((column) => carryColumn(kinds, old, sheet, column)),
  }
}

/** What was chosen for a replaced file, as far as it fits the new one, whose new columns and title
 * come first. Returns nothing if the new file is another table. */
export const carriedChoices = (replaced: Survey, fresh: Survey): Choices | undefined => {
  const sheets = fresh.sheets.flatMap((sheet) => {
    const old = predecessorOf(sheet, replaced)
    return old ? carrySheet(fresh.kinds, old, sheet) : []
  })
  const { words, debts } = choicesOf(replaced)
  if (!sheets.length) return undefined
  return { sheets, words, debts: debts?.map(({ loan, amount }) => ({ loan, amount })) }
}
