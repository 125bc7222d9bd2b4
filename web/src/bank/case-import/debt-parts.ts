import type { Column, Sheet, Survey } from './types'

export const REASON_LEAD = '核对时欠款与本行系统不符，仍按现有各列导入。理由：'

/** The parts of a debt are confirmed together, as one sum. */
export const isDebtPart = (kinds: Survey['kinds'], sheet: Sheet, column: Column): boolean =>
  kinds.some(
    ({ value, fields }) =>
      value === sheet.kind && fields.some((one) => one.value === column.use && one.is_debt_part),
  )

export const needsConfirmation = (kinds: Survey['kinds'], sheet: Sheet, column: Column): boolean =>
  isDebtPart(kinds, sheet, column)
    ? (sheet.debt?.needs_confirmation ?? true)
    : column.needs_confirmation

/** Other parts make another sum. It has none until the server has added them, and is unconfirmed. */
export const withoutOutdatedSum = (kinds: Survey['kinds'], before: Sheet, after: Sheet): Sheet => {
  const partsOf = (sheet: Sheet) =>
    JSON.stringify(
      sheet.columns
        .filter((column) => isDebtPart(kinds, sheet, column))
        .map(({ heading, use, unit }) => [heading, use, unit]),
    )
  if (!after.debt || partsOf(before) === partsOf(after)) return after
  return {
    ...after,
    debt: { ...after.debt, parts: [], needs_confirmation: true, reason: undefined },
  }
}
