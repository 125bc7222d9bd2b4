import { reactive } from 'vue'
import type { Fixed } from '../common/fixed'

/** What this phone found of an item: its days are those of the certificate that was checked. */
export interface Checked {
  isUnaltered: boolean
  fixed?: Fixed
}

/** What was checked since the page was opened; gone with it. */
const results = reactive(new Map<string, Checked>())

export const resultOf = (reference: string, number: number): Checked | undefined =>
  results.get(`${reference}/${number}`)
export const noteResult = (reference: string, number: number, checked: Checked): void => {
  results.set(`${reference}/${number}`, checked)
}
