/** The state of the table in which one step is entered for many suits. */
import { computed, reactive, ref, shallowReactive, watch } from 'vue'
import type { components } from '../../api/bank'
import type { ApiError } from '../../common/client'
import { formatYuan } from '../../common/format'
import { sendAction } from '../ui/send-action'
import { askedFields, type Field, type Values } from '../ui/types'
import { readValue, splitCells } from './pasted-cells'
import { isHeading, readList, type ListLine } from './pasted-list'

export type ProgressStep = components['schemas']['ProgressStep']
/** `claim` is the sum in the complaint. It comes from the list, and helps to tell namesakes apart. */
export type ServedRow = components['schemas']['ProgressRow'] & { claim?: string }
export interface ProgressRow extends ServedRow {
  key: string
  typed: Values
  paper?: File
  /** What was read from a delivered paper. A file that is chosen in the row has none. */
  proposed?: Values
  /** Set once the officer has changed the row's tick himself. */
  tick?: boolean
  refusal?: string
  /** The fields that a refusal has asked for. */
  questions: Field[]
  /** What was sent, once the server has it. */
  saved?: Values
  isRepeated?: boolean
  /** What the server has to say about a saved row. */
  warning?: string
  /** Set in a suit's further rows: who has asked for the row. */
  addedBy?: 'officer' | 'list'
  /** The text of the pasted line from which the row was saved. */
  savedLine?: string
}

export const isOpen = (row: ProgressRow): boolean => !!row.act && !row.saved
export const describeRow = (row: ServedRow): string =>
  [
    row.party ?? row.defendants.join('、'),
    row.case_no ?? row.contract_no ?? row.reference,
    row.thing,
    !row.case_no && row.claim && `标的额 ${formatYuan(row.claim)}`,
  ]
    .filter(Boolean)
    .join(' ')

/** Such a field answers a doubt of the server's, so it is asked only after a refusal. */
const isQuestion = ({ key, kind }: Field) => key.endsWith('_reason') && kind !== 'choice'
/** Numbers, sums and people differ in every suit. A shared file would name other customers in a loan. */
const mayBeShared = ({ kind, key }: Field) =>
  kind === 'date' ||
  (kind === 'choice' && key !== 'party') ||
  ['time', 'days', 'reason'].includes(key)

const columnsOf = (rows: ServedRow[]): Field[] => {
  const byKey = new Map<string, Field>()
  const forms = rows.map((row) => row.act?.fields ?? []).sort((a, b) => b.length - a.length)
  for (const field of forms.flat().filter((one) => !isQuestion(one))) {
    const first = byKey.get(field.key) ?? field
    const choices = first.choices && [...new Set([...first.choices, ...(field.choices ?? [])])]
    byKey.set(field.key, { ...first, choices })
  }
  return [...byKey.values()]
}

export const createProgressTable = (
  step: ProgressStep,
  served: ServedRow[],
  today: string,
  otherNames: string[] = [],
) => {
  let rowsMade = 0
  const makeRow = (row: ServedRow, own?: Partial<ProgressRow>) =>
    shallowReactive<ProgressRow>({
      ...row,
      key: String(rowsMade++),
      typed: {},
      questions: [],
      ...own,
    })
  const firstRows = served.map((row) => makeRow(row))
  const rows = shallowReactive([...firstRows])
  const rowsOfSuit = ({ reference }: ServedRow) => rows.filter((row) => row.reference === reference)
  /** A further row of a suit takes over the paper that was delivered for the suit. */
  const addRow = (row: ServedRow, addedBy: ProgressRow['addedBy'] = 'officer') => {
    const last = rowsOfSuit(row).at(-1)!
    const { paper, proposed } = last.proposed && !last.saved ? last : ({} as ProgressRow)
    const first = served.find(({ reference }) => reference === row.reference)!
    const tick = addedBy === 'officer' || undefined
    rows.splice(rows.indexOf(last) + 1, 0, makeRow(first, { addedBy, paper, proposed, tick }))
  }
  const columns = columnsOf(served)
  const textColumns = columns.filter(({ kind }) => kind !== 'file')
  const shared = reactive<Values>(Object.fromEntries(columns.map(({ key }) => [key, ''])))

  /* --- the pasted list ------------------------------------------------------------------------ */

  const pasted = reactive({
    text: '',
    chosenFields: {} as Record<number, string>,
    chosenRows: {} as Record<number, string>,
  })
  watch(
    () => pasted.text,
    () => Object.assign(pasted, { chosenFields: {}, chosenRows: {} }),
    { flush: 'sync' },
  )
  const known = {
    event: step.event,
    isRepeatable: step.is_repeatable,
    today,
    rows: firstRows,
    fields: textColumns,
    otherNames,
  }
  const list = computed(() => readList({ ...known, ...pasted }))

  /** A suit's different lines that are not saved yet. Each needs an open row of its own. */
  const waitingLinesOf = (first: ProgressRow) => {
    const seen = new Set(rowsOfSuit(first).map((row) => row.savedLine))
    const own = list.value.lines.filter((line) => line.rows.includes(first))
    return own.filter(({ text }) => !seen.has(text) && seen.add(text))
  }
  const fitRowsToList = () => {
    for (const first of firstRows.filter((row) => row.act)) {
      const needed = waitingLinesOf(first).length
      const open = rowsOfSuit(first).filter(isOpen)
      for (let n = open.length; n < needed; n++) addRow(first, 'list')
      for (const spare of open.slice(needed))
        if (spare.addedBy === 'list') rows.splice(rows.indexOf(spare), 1)
    }
  }
  if (step.is_repeatable) watch(list, fitRowsToList, { flush: 'sync' })
  const pairLinesWithRows = (): [string, ListLine | undefined][] =>
    step.is_repeatable
      ? firstRows.flatMap((first) => {
          const lines = waitingLinesOf(first)
          const open = rowsOfSuit(first).filter(isOpen)
          return open.map(({ key }, i): [string, ListLine | undefined] => [key, lines[i]])
        })
      : list.value.lines.flatMap((line) =>
          line.rows.map(({ key }): [string, ListLine] => [key, line]),
        )
  const lineByRow = computed(() => new Map(pairLinesWithRows()))
  const lineOf = (row: ProgressRow) => lineByRow.value.get(row.key)

  /* --- the ticks ------------------------------------------------------------------------------ */

  /** Once a list or a paper has come, the shared values must not reach a row that it omits. */
  const isSelective = computed(() => !!pasted.text.trim() || rows.some((row) => row.proposed))
  const hasInput = (row: ProgressRow) =>
    !!lineOf(row) || !!row.paper || Object.values(row.typed).some(Boolean)
  const isMeant = (row: ProgressRow) => isOpen(row) && (!isSelective.value || hasInput(row))
  const isTicked = (row: ProgressRow) => isOpen(row) && (row.tick ?? (isMeant(row) && !row.remark))
  const ticked = computed(() => rows.filter(isTicked))
  const hasAllTicked = computed(() => !!ticked.value.length && rows.filter(isMeant).every(isTicked))
  /** A list may have news for a step that is known already, such as a hearing's new day. */
  const isFinished = () =>
    rows.every((row) => (row.saved ? !row.warning : row.remark && !row.tick && !hasInput(row)))
  const toggleAll = () => {
    const tick = !hasAllTicked.value
    for (const row of rows)
      if (!tick || isMeant(row)) row.tick = tick && (!!row.remark || undefined)
  }

  /* --- the values ----------------------------------------------------------------------------- */

  const sourceOf = (row: ProgressRow) => {
    const line = lineOf(row)
    if (!line || !Object.keys(line.values).length) return undefined
    return [`粘贴的清单第 ${line.number} 行`, line.values.reason || shared.reason]
      .filter(Boolean)
      .join('；')
  }
  const valueOf = (row: ProgressRow, { key, kind, known }: Field): string => {
    if (row.saved) return row.saved[key] ?? ''
    if (kind === 'file') return row.paper?.name ?? ''
    const listed = key === 'reason' ? sourceOf(row) : lineOf(row)?.values[key]
    const own = row.typed[key] ?? listed ?? row.proposed?.[key]
    return own ?? (isTicked(row) ? shared[key] || known || '' : '')
  }
  const valuesOf = (row: ProgressRow, fields: Field[]): Values =>
    Object.fromEntries(
      fields.map((field) => [field.key, readValue(field, valueOf(row, field), today)]),
    )
  const fieldsOf = (row: ProgressRow) => {
    const all = row.act?.fields ?? []
    return askedFields(all, valuesOf(row, all))
  }
  /** A column that depends on another one's value is drawn only while some row needs it. */
  const shownColumns = computed(() =>
    columns.filter(
      ({ key, when }) => !when || rows.some((row) => fieldsOf(row).some((one) => one.key === key)),
    ),
  )
  const type = (row: ProgressRow, key: string, text: string) =>
    (row.typed = { ...row.typed, [key]: text })

  /** Each row has its own offers, such as the full and the halved fee for its claim. */
  const offersOf = (row: ProgressRow, { key }: Field) =>
    fieldsOf(row).find((field) => field.key === key)?.offers ?? []
  const offerNames = (column: Field) =>
    new Set(rows.flatMap((row) => offersOf(row, column).map(({ name }) => name)))
  const takeOffer = (column: Field, name: string) => {
    for (const row of ticked.value)
      for (const offer of offersOf(row, column))
        if (offer.name === name) type(row, column.key, offer.value)
  }

  /** The source is needed only while some ticked row has none of its own. */
  const sharedFields = computed(() => {
    const hasSource = (row: ProgressRow) => row.paper || row.typed.reason || sourceOf(row)
    const proof = ticked.value.every(hasSource) ? 'each row has one' : ''
    return askedFields(columns.filter(mayBeShared), { ...shared, proof })
  })

  /**
   * Takes what is pasted into a cell. A list that names cases finds its own rows. Anything else fills
   * the cells below and to the right. Returns a refusal, or ''.
   */
  const pasteAt = (row: ProgressRow, field: Field, text: string): string => {
    const probe = readList({ ...known, text, chosenFields: {}, chosenRows: {} })
    if (probe.columns.length > 1 && probe.columns.some(({ finds }) => finds))
      return ((pasted.text = text), '')
    const lines = splitCells(text)
    if (isHeading([field], step.event, lines[0]?.[0] ?? '')) lines.shift()
    const below = rows.slice(rows.indexOf(row))
    const shown = shownColumns.value.filter(({ kind }) => kind !== 'file')
    const beside = shown.slice(shown.findIndex(({ key }) => key === field.key))
    if (lines.length > below.length)
      return `未粘贴：内容有 ${lines.length} 行，而自该格起只有 ${below.length} 行。`
    if (lines.some((cells) => cells.slice(beside.length).some(Boolean)))
      return `未粘贴：自该格起只有 ${beside.length} 列。`
    for (const [i, cells] of lines.entries())
      for (const [k, cell] of cells.entries())
        if (cell && isOpen(below[i]!))
          type(below[i]!, beside[k]!.key, readValue(beside[k]!, cell, today))
    return ''
  }

  /* --- saving --------------------------------------------------------------------------------- */

  /** Returns false if the server cannot be reached, so that no further row need be tried. */
  const saveRow = async (row: ProgressRow): Promise<boolean> => {
    const fields = fieldsOf(row)
    const values = valuesOf(row, fields)
    const lacking = fields.filter((field) => !field.optional && !values[field.key])
    row.refusal = lacking.length ? `请填写${lacking.map(({ label }) => label).join('、')}` : ''
    if (row.refusal) return true
    const action = { ...row.act!, with: { ...row.act!.with, if_new: true } }
    try {
      const answer = await sendAction<{ says: string; is_repeated?: boolean; has_clash?: boolean }>(
        `/api/suits/${encodeURIComponent(row.reference)}/${step.route}`,
        action,
        values,
        { proof: row.paper ? [row.paper] : [] },
      )
      Object.assign(row, {
        savedLine: lineOf(row)?.text,
        saved: values,
        isRepeated: answer.is_repeated,
        warning: answer.has_clash ? answer.says : undefined,
      })
    } catch (error) {
      const { message, code } = error as ApiError
      row.refusal = message
      row.questions = fields.filter(
        (field) => isQuestion(field) && (message.includes(field.label) || values[field.key]),
      )
      return code !== 'offline'
    }
    return true
  }
  const sending = ref<{ done: number; of: number }>()
  /** The rows go one after another, so that other people's requests are served in between. */
  const save = async () => {
    if (sending.value) return
    const waiting = ticked.value
    sending.value = { done: 0, of: waiting.length }
    for (const row of waiting) {
      if (!(await saveRow(row))) break
      sending.value.done++
    }
    sending.value = undefined
  }

  return {
    step,
    rows,
    columns,
    shownColumns,
    addRow,
    shared,
    sharedFields,
    pasted,
    list,
    ticked,
    hasAllTicked,
    sending,
    isTicked,
    isFinished,
    toggleAll,
    valueOf,
    fieldsOf,
    type,
    offerNames,
    takeOffer,
    pasteAt,
    save,
    /** Tells a suit's rows apart, if it has several for the same step. */
    describeEntry: (row: ProgressRow) => {
      const own = step.is_repeatable ? rowsOfSuit(row) : []
      return own.length > 1 ? `第 ${own.indexOf(row) + 1} 项` : ''
    },
    /** Tidies a typed cell, so that the officer sees how it was understood. */
    tidy: (row: ProgressRow, field: Field) =>
      type(row, field.key, readValue(field, valueOf(row, field), today)),
    tick: (row: ProgressRow, tick: boolean) => void Object.assign(row, { tick }),
    chooseFile: (row: ProgressRow, paper?: File) => void Object.assign(row, { paper }),
    /** Gives a row the delivered paper that has found it. */
    attach: (row: ProgressRow, paper: File, proposed: Values = {}) =>
      void Object.assign(row, { paper, proposed }),
    detach: (row: ProgressRow) =>
      void Object.assign(row, { paper: undefined, proposed: undefined }),
  }
}
export type ProgressTable = ReturnType<typeof createProgressTable>
