import { sendAction } from '../ui/send-action'
import type { FilesByField, PageAction, Values } from '../ui/types'

interface HandInResult {
  filed: string[]
  refused: { reference: string; why: string }[]
}

/** Enters that staff have taken the suits in `action.with.references` to court themselves. */
export const sendHandIns = (
  action: PageAction,
  values: Values,
  files?: FilesByField,
): Promise<HandInResult> => sendAction<HandInResult>('/api/hand-ins', action, values, files)
