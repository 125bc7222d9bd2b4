import type { components } from '../../api/bank'
import type { Tone } from '../../common/StatusBadge.vue'

/** An action that the user may take now: a button, and if needed a form that states its effects. */
export type PageAction = components['schemas']['Act']
export type Field = components['schemas']['ActField']
/** A form's input, keyed by field. */
export type Values = Record<string, string>
export type FilesByField = Record<string, File[]>
/** The name under which the unsaved input of an action's form is kept. */
export const actionInputName = (action: PageAction, about?: string | number): string =>
  JSON.stringify([about, action.key, action.event, action.name, action.with])
/** The field `key` has one of the values in `is`, or any non-blank value if that list is empty. */
const holds = ({ key, is }: NonNullable<Field['when']>, values: Values) =>
  is.length ? is.includes(values[key] ?? '') : !!values[key]?.trim()
const isNeededNow = ({ needed_when, needed_without }: Field, values: Values) =>
  (!!needed_when && holds(needed_when, values)) || (!!needed_without && !values[needed_without])
const withFittingOffers = (field: Field, values: Values): Field =>
  !field.offers_when || holds(field.offers_when, values) ? field : { ...field, offers: [] }
/** Returns the form fields to show, each as the other fields' values make it. */
export const askedFields = (fields: Field[], values: Values): Field[] =>
  fields
    .map((field) => (isNeededNow(field, values) ? { ...field, optional: false } : field))
    .map((field) => withFittingOffers(field, values))
    .filter(({ when }) => !when || holds(when, values))
/** An entry in a history (EventHistory.vue). */
export interface HistoryEvent {
  at: string
  what: string
  by?: string
  says?: string
  tone?: 'warn'
}
/** An item of any worklist: its state, deadline, assignee and next step. */
export interface WorklistEntry {
  key: string
  title: string
  number?: string
  /**
   * The item's status, shown as a badge in the colour `tone`. Without a `tone`, this is plain text
   * that names the kind of item.
   */
  state?: string
  tone?: Tone
  says?: string
  due?: string
  /** Text shown instead of a due date, such as how many days the item has waited. */
  when?: string
  who?: string
  /** The item's amount in yuan. Excel exports and printouts show it in a column of its own. */
  amount?: string
}
export interface WorklistGroup<T extends WorklistEntry = WorklistEntry> {
  name: string
  items: T[]
  isFolded?: boolean
  /** The total number of items, if `items` does not list them all. */
  n?: number
}
