/** The state of the table in which one step is entered for many suits. */
import { computed, reactive, ref, shallowReactive, watch } from 'vue'
import type { components } from '../../api/bank'
import type { ApiError } from '../../common/client'
import { formatYuan } from '../../common/format'
import { sendAction } from '../ui/send-action'
import { askedFields, type Field, type Values } from '../ui/types'
import { matchFreezes, matchMeasures, type ThingMatch } from './named-things'
import { describeUnreadValue, readCells, readValue } from './pasted-cells'
import { readList, type ListLine } from './pasted-list'

export type ProgressStep = components['schemas']['ProgressStep']
/** `claim` is the sum in the complaint. It comes from the list, and helps to tell namesakes apart. */
export type ServedRow = components['schemas']['ProgressRow'] & { claim?: string }
export interface ProgressRow extends ServedRow {
  key: string
  typed: Values
  /** The value above each blank that was pasted into the row, until the officer has decided. */
  above: Values
  paper?: File
  /** What was read from a delivered paper. A file that is chosen in the row has none. */
  proposed?: Values
  /** Set once the officer has changed the row's tick himself. */
  tick?: boolean
  refusal?: string
  /** The refusal is the table's own, so it holds only until the cells are mended. */
  isHeldBack?: boolean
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
export const describeThing = ({ owners, thing }: ServedRow): string =>
  [owners, thing].filter(Boolean).join('：')
export const describeRow = (row: ServedRow): string =>
  [
    row.party ?? row.defendants.join('、'),
    row.case_no ?? row.contract_no ?? row.reference,
    describeThing(row),
    row.thing && row.note,
    !row.case_no && row.claim && `标的额 ${formatYuan(row.claim)}`,
  ]
    .filter(Boolean)
    .join(' ')

/**
 * Such a field answers a doubt of the server's, so it is asked only after a refusal. The court is the
 * one to which a suit has moved.
 */
const isQuestion = ({ key, kind }: Field) =>
  key === 'court' || (key.endsWith('_reason') && kind !== 'choice')
/** Numbers, sums and people differ in every suit. A shared file would name other customers in a loan. */
const mayBeShared = ({ kind, key }: Field) =>
  kind === 'date' ||
  (kind === 'choice' && key !== 'party') ||
  ['time', 'room', 'days', 'reason'].includes(key)

export const nameOf = ({ label }: Field): string => label.replace(/（.*/, '')

/** A table's row names its thing in words, and is asked only if those leave a doubt. */
const withNamedThing = (row: ServedRow, event: string): ServedRow => {
  if (!row.things || !row.act?.fields) return row
  const fields = row.act.fields.flatMap((field): Field[] => {
    const { key, label } = field
    if (key === 'pick' || key === 'owner' || field.when?.key === 'pick') return []
    if (key !== 'thing') return [field]
    return event === 'preserved'
      ? [
          { key, label },
          { key: 'owner', label: '所有人', optional: true },
        ]
      : [{ key, label, optional: true }]
  })
  return { ...row, act: { ...row.act, fields } }
}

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
  asServed: ServedRow[],
  today: string,
  otherNames: string[] = [],
) => {
  const served = asServed.map((row) => withNamedThing(row, step.event))
  const isOfFreezes = step.event === 'preserved'
  let rowsMade = 0
  const makeRow = (row: ServedRow, own?: Partial<ProgressRow>) =>
    shallowReactive<ProgressRow>({
      ...row,
      key: String(rowsMade++),
      typed: {},
      above: {},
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
  /** What the officer has entered in the rows, and which of them are saved already. */
  const rowInputs = computed({
    get: () =>
      rows.map((row) => {
        const { key, reference, party, thing, addedBy } = row
        const { typed, above, paper, proposed, tick, saved, savedLine } = row
        const entered = { typed, above, paper, proposed, tick, saved, savedLine }
        return { key, reference, party, thing, addedBy, entered }
      }),
    set: (inputs) => {
      const restored = inputs.map(({ key, reference, addedBy, entered }) =>
        addedBy
          ? makeRow(
              served.find((row) => row.reference === reference)!,
              { addedBy, ...entered },
            )
          : Object.assign(
              firstRows.find((row) => row.key === key)!,
              entered,
            ),
      )
      rows.splice(0, rows.length, ...restored)
    },
  })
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

  /**
   * A suit's lines that are not saved yet. Each needs an open row of its own. Two equal lines are one
   * measure, but they are two freezes, since a debtor may have two accounts of one name.
   */
  const waitingLinesOf = (first: ProgressRow) => {
    const seen = rowsOfSuit(first).map((row) => row.savedLine)
    const own = list.value.lines.filter((line) => line.rows.includes(first))
    return own.filter(({ text }) => {
      const at = seen.indexOf(text)
      if (!isOfFreezes) seen.push(text)
      else if (at >= 0) seen.splice(at, 1)
      return at < 0
    })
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
  const isSkipped = (row: ProgressRow) => !!matchOf(row).skipped
  /** Only its own tick enters a row whose line says that the step has failed. */
  const denialOf = (row: ProgressRow) => lineOf(row)?.denial
  const isMeant = (row: ProgressRow) =>
    isOpen(row) && !isSkipped(row) && !denialOf(row) && (!isSelective.value || hasInput(row))
  const isTicked = (row: ProgressRow) => isOpen(row) && (row.tick ?? (isMeant(row) && !row.remark))
  const ticked = computed(() => rows.filter(isTicked))
  const hasAllTicked = computed(() => !!ticked.value.length && rows.filter(isMeant).every(isTicked))
  /** A list may have news for a step that is known already, such as a hearing's new day. */
  const isFinished = () =>
    rows.every((row) =>
      row.saved ? !row.warning : isSkipped(row) || (row.remark && !row.tick && !hasInput(row)),
    )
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
  const ownValueOf = (row: ProgressRow, { key, kind }: Field): string | undefined => {
    if (row.saved) return row.saved[key] ?? ''
    if (kind === 'file') return row.paper?.name ?? ''
    const listed = key === 'reason' ? sourceOf(row) : lineOf(row)?.values[key]
    // A blank in a pasted column is the row's own value too, which no shared one replaces.
    return row.typed[key] ?? (listed || row.proposed?.[key] || listed)
  }
  const sharedValueOf = ({ key, known }: Field) => shared[key] || known || ''
  const valueOf = (row: ProgressRow, field: Field): string =>
    ownValueOf(row, field) ?? (isTicked(row) ? sharedValueOf(field) : '')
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
  const fill = (row: ProgressRow, values: Values, above: Values = {}) => {
    const undecided = Object.entries(row.above).filter(([key]) => !(key in values))
    row.typed = { ...row.typed, ...values }
    row.above = { ...Object.fromEntries(undecided), ...above }
  }
  const type = (row: ProgressRow, key: string, text: string) => fill(row, { [key]: text })

  /** A merged cell and an empty one are copied alike, so only the officer can tell which it was. */
  const valueAboveBlank = (row: ProgressRow, field: Field) => {
    // Lists mark only the freezes that wait, so a blank rank is no merged cell.
    if (field.key === 'reason' || field.key === 'rank' || valueOf(row, field)) return undefined
    return (field.key in row.typed ? row : lineOf(row))?.above[field.key]
  }
  /** A sum that is merged over several rows is owed once, so it is never repeated. */
  const blankOffersOf = (row: ProgressRow, field: Field) => {
    const above = valueAboveBlank(row, field)
    if (!above) return []
    return [
      ...(field.kind === 'money' ? [] : [{ name: '同上', value: above }]),
      ...(field.optional ? [{ name: '留空', value: '' }] : []),
    ]
  }

  /** Each row has its own offers, such as the full and the halved fee for its claim. */
  const offersOf = (row: ProgressRow, { key }: Field) => {
    const field = fieldsOf(row).find((one) => one.key === key)
    return field
      ? [...(field.offers ?? []), ...(isTicked(row) ? blankOffersOf(row, field) : [])]
      : []
  }
  const offerNames = (column: Field) =>
    new Set(rows.flatMap((row) => offersOf(row, column).map(({ name }) => name)))
  const takeOffer = (column: Field, name: string) => {
    for (const row of ticked.value)
      for (const offer of offersOf(row, column))
        if (offer.name === name) type(row, column.key, offer.value)
  }

  /** The source and a fee's kind are needed only while some ticked row lacks its own. */
  const sharedFields = computed(() => {
    const hasSource = (row: ProgressRow) => row.paper || row.typed.reason || sourceOf(row)
    const proof = ticked.value.every(hasSource) ? 'each row has one' : ''
    const takesShared = (row: ProgressRow, key: string) =>
      (row.typed[key] ?? lineOf(row)?.values[key]) === undefined
    const isDemanded = ({ key, needed_when }: Field) =>
      !!needed_when &&
      ticked.value.some(
        (row) =>
          takesShared(row, key) && fieldsOf(row).some((one) => one.key === key && !one.optional),
      )
    return askedFields(columns.filter(mayBeShared), { ...shared, proof }).map((field) =>
      isDemanded(field) ? { ...field, optional: false } : field,
    )
  })

  /** Takes several cells that are pasted into one. Returns a refusal, or ''. */
  const pasteAt = (row: ProgressRow, field: Field, text: string): string => {
    const shown = shownColumns.value.filter(({ kind }) => kind !== 'file')
    const at = {
      rows: rows.slice(rows.indexOf(row)),
      fields: shown.slice(shown.findIndex(({ key }) => key === field.key)),
    }
    const read = readList({ ...known, text, chosenFields: {}, chosenRows: {}, at })
    if (read.refusal) return read.refusal
    if (!read.isByPosition) return ((pasted.text = text), '')
    for (const [i, { values, above }] of read.lines.entries())
      if (isOpen(at.rows[i]!)) fill(at.rows[i]!, values, above)
    return ''
  }

  /* --- the things that the rows name ---------------------------------------------------------- */

  /** What a row would say if it were ticked, without its source. */
  const statementOf = (row: ProgressRow): Values =>
    Object.fromEntries(
      textColumns
        .filter(({ key }) => key !== 'reason')
        .map((field) => [
          field.key,
          readValue(field, ownValueOf(row, field) ?? sharedValueOf(field), today),
        ]),
    )
  /** The loans of one case share their things, so a line that has found them all is written once. */
  const matches = computed(() => {
    const all = new Map<ProgressRow, ThingMatch>()
    const writers = new Map<string, string>()
    for (const first of firstRows.filter((row) => row.things)) {
      const own = rowsOfSuit(first)
        .map((row) => ({ row, values: statementOf(row), tick: row.tick }))
        .filter(({ values }) => values.thing)
      const found = (isOfFreezes ? matchFreezes : matchMeasures)(first, own)
      const earlier: string[] = []
      for (const [i, { row, values, tick }] of own.entries()) {
        const said = JSON.stringify([first.case_key ?? first.reference, values])
        const line = `${said} ${earlier.filter((one) => one === said).length}`
        earlier.push(said)
        const writer = writers.get(line)
        if (!writer && tick !== false) writers.set(line, first.contract_no ?? '')
        const isTwin = writer !== undefined && !tick && !found[i]!.skipped
        all.set(row, isTwin ? { skipped: `随同案的 ${writer} 登记，不再重复` } : found[i]!)
      }
    }
    return all
  })
  const matchOf = (row: ProgressRow): ThingMatch => (!row.saved && matches.value.get(row)) || {}
  const pickOf = (row: ProgressRow) => {
    const { pick, choices } = matchOf(row)
    return pick ?? choices?.find((one) => one.pick === row.typed.pick)?.pick
  }
  /** A row that is sent again, as after a lost answer, must not make a second thing. */
  const tokens = new Map<string, string>()
  const tokenOf = (row: ProgressRow) => {
    const said = JSON.stringify([row.key, statementOf(row), pickOf(row)])
    if (!tokens.has(said)) tokens.set(said, crypto.getRandomValues(new Uint32Array(4)).join('-'))
    return tokens.get(said)!
  }

  /* --- what the table refuses by itself ------------------------------------------------------- */

  /** Maps the key of each cell that cannot be read to the reason. */
  const unreadCellsOf = (row: ProgressRow): Map<string, string> =>
    new Map(
      fieldsOf(row).flatMap((field): [string, string][] => {
        const why = describeUnreadValue(field, valueOf(row, field).trim(), today)
        return why ? [[field.key, `“${nameOf(field)}”${why}`]] : []
      }),
    )
  const describeFault = (row: ProgressRow): string => {
    const [unread] = unreadCellsOf(row).values()
    if (unread) return unread
    const empty = fieldsOf(row).filter((field) => !valueOf(row, field).trim())
    const blank = empty.find((field) => valueAboveBlank(row, field))
    if (blank) {
      const offers = blankOffersOf(row, blank).map(({ name }) => `“${name}”`)
      const advice = offers.length ? `，或点击表头的${offers.join('或')}` : ''
      return `“${nameOf(blank)}”在粘贴的内容中为空，可能是合并单元格：请填写${advice}`
    }
    const lacking = empty.filter((field) => !field.optional)
    if (lacking.length) return `请填写${lacking.map(({ label }) => label).join('、')}`
    return matchOf(row).choices && !pickOf(row) ? '请选择本行是哪项财产' : ''
  }

  /* --- saving --------------------------------------------------------------------------------- */

  /** Returns false if the server cannot be reached, so that no further row need be tried. */
  const saveRow = async (row: ProgressRow): Promise<boolean> => {
    const fields = fieldsOf(row)
    const values = valuesOf(row, fields)
    row.refusal = describeFault(row)
    row.isHeldBack = !!row.refusal
    if (row.isHeldBack) return true
    const pick = pickOf(row)
    const picked = pick && { pick, token: tokenOf(row) }
    const action = { ...row.act!, with: { ...row.act!.with, ...picked, if_new: true } }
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
    otherNames,
    rows,
    rowInputs,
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
    isSkipped,
    denialOf,
    matchOf,
    pickOf,
    isFinished,
    toggleAll,
    valueOf,
    fieldsOf,
    type,
    offerNames,
    takeOffer,
    pasteAt,
    unreadCellsOf,
    refusalOf: (row: ProgressRow) => (row.isHeldBack ? describeFault(row) : (row.refusal ?? '')),
    save,
    /** Tells a suit's rows apart, if it has several for the same step. */
    describeEntry: (row: ProgressRow) => {
      const own = step.is_repeatable ? rowsOfSuit(row) : []
      return own.length > 1 ? `第 ${own.indexOf(row) + 1} 项` : ''
    },
    /** Tidies a typed cell, so that the officer sees how it was understood. */
    tidy: (row: ProgressRow, field: Field) =>
      fill(row, readCells([[field, valueOf(row, field)]], textColumns, today)),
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
