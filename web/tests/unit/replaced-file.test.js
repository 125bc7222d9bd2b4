// What the import keeps of a person's choices when he replaces a file.
import { expect, test } from 'vitest'
import { carriedChoices } from '../../src/bank/case-import/choices'

const kinds = [{ value: 'loans', fields: [{ value: 'principal', is_debt_part: true }] }]
const column = (heading, use, more) => ({
  heading,
  use,
  stated_unit: '',
  needs_confirmation: false,
  ...more,
})
const PLAIN = [column('合同号', 'contract_no'), column('户名', 'borrower')]
const sheet = (columns, more) => ({
  name: 'Sheet1',
  kind: 'loans',
  columns: [...PLAIN, ...columns],
  questions: [],
  ...more,
})
const carry = (old, fresh) =>
  carriedChoices({ kinds, sheets: [old], words: [] }, { kinds, sheets: [fresh], words: [] })
    ?.sheets[0]

test('a chosen unit is confirmed anew, and gives way to one that the new file states', () => {
  const lent = (old, fresh) =>
    carry(
      sheet([column('投放', 'lent', old)]),
      sheet([column('投放', 'lent', { needs_confirmation: true, ...fresh })]),
    ).columns[2]
  const [YUAN, WAN] = [{ unit: 'yuan' }, { unit: 'wan' }]
  expect(lent(YUAN, YUAN)).toMatchObject({ unit: 'yuan', confirmed: true })
  expect(lent(WAN, YUAN)).toMatchObject({ unit: 'wan', confirmed: false })
  expect(lent(YUAN, { ...WAN, stated_unit: '万元' })).toMatchObject({
    unit: undefined,
    confirmed: false,
  })
})

test('the tick of a sum is not kept', () => {
  const parts = [column('余额', 'principal', { unit: 'yuan' })]
  const carried = carry(
    sheet(parts, { debt: { needs_confirmation: false } }),
    sheet(parts, { debt: { needs_confirmation: true } }),
  )
  expect(carried.columns[2].confirmed).toBe(false)
})

test("the new title's day and a new total come before the old answers", () => {
  const day = (value, origin) => [{ field: 'balance_on', value, origin }]
  const carried = carry(
    sheet([], { questions: day('2026-10-31', 'chosen'), debt: { total: '' } }),
    sheet([column('本息合计', 'text')], { questions: day('2026-11-30', 'guessed') }),
  )
  expect([carried.fields, carried.debt.total]).toEqual([[], undefined])
})

test('another table takes nothing over', () => {
  const payments = ['还款日', '金额', '流水号'].map((heading) => column(heading, 'text'))
  expect(carry(sheet([]), sheet(payments))).toBeUndefined()
  expect(carry(sheet([], { kind: 'none' }), sheet([], { name: '2027' }))).toBeUndefined()
})
