/** The state of the table in which one step is entered for many suits. */
import { computed, reactive, ref, shallowReactive, watch } from 'vue'
import type { components } from '../../api/bank'
import type { ApiError } from '../../common/client'
import { formatYuan } from '../../common/format'
import { sendAction } from '../ui/send-action'
import { askedFields, type Field, type Values } from '../ui/types'
import { readValue, splitCells } from './pasted-cells'
import { isHeading, readList } from './pasted-list'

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
}

export const isOpen = (row: ProgressRow): boolean => !!row.act && !row.saved
export const describeRow = (row: ServedRow): string =>
  [
    row.party ?? row.defendants.join('、'),
    row.case_no ?? row.contract_no ?? row.reference,
    !row.case_no && row.claim && `标的额 ${formatYuan(row.claim)}`,
  ]
    .filter(Boolean)
    .join(' ')

/** Such a field answers a doubt of the server's, so it is asked only after a refusal. */
const isQuestion = ({ key }: Field) => key.endsWith('_reason')
/** Numbers and sums differ in every suit. A shared file would name other customers in a loan. */
const mayBeShared = ({ kind, key }: Field) =>
  kind === 'date' || kind === 'choice' || ['time', 'days', 'reason'].includes(key)

const columnsOf = (rows: ServedRow[]): Field[] => {
  const byKey = new Map<string, Field>()
  for (const field of rows.flatMap((row) => row.act?.fields ?? []))
    if (!byKey.has(field.key) && !isQuestion(field)) byKey.set(field.key, field)
  return [...byKey.values()]
}

export const createProgressTable = (
  step: ProgressStep,
  served: ServedRow[],
  today: string,
  otherNames: string[] = [],
) => {
  const rows = served.map((row, i) =>
    shallowReactive<ProgressRow>({ ...row, key: String(i), typed: {}, questions: [] }),
  )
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
  const known = { event: step.event, today, rows, fields: textColumns, otherNames }
  const list = computed(() => readList({ ...known, ...pasted }))
  const lineByRow = computed(
    () => new Map(list.value.lines.flatMap((line) => line.rows.map(({ key }) => [key, line]))),
  )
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
    rows.every((row) => row.saved || (row.remark && !row.tick && !hasInput(row)))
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
    const beside = textColumns.slice(textColumns.findIndex(({ key }) => key === field.key))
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
      const answer = await sendAction<{ is_repeated?: boolean }>(
        `/api/suits/${encodeURIComponent(row.reference)}/days`,
        action,
        values,
        { proof: row.paper ? [row.paper] : [] },
      )
      Object.assign(row, { saved: values, isRepeated: answer.is_repeated })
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
