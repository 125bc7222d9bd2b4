import { getDataOrThrow } from '../../common/client'
import { bank } from '../api-client'
import type { Field } from '../ui/types'
import type { CaseAction } from './types'
import type { useCase } from './use-case'

type Case = ReturnType<typeof useCase>

/** The short form of 登记回款 is fetched only when it is wanted, so that it costs the page nothing. */
const fetchReceiptForm = async (theCase: Case): Promise<CaseAction | undefined> => {
  try {
    const params = { path: { id: theCase.page.reference } }
    const { receipt } = await getDataOrThrow(bank.GET('/api/suits/{id}/judged', { params }))
    if (receipt) return { ...receipt, route: 'judged' }
    theCase.refusal = '本案尚未起诉：请在贷款页面补录还款。'
  } catch (error) {
    theCase.refusal = (error as Error).message
  }
}

export const openReceiptForm = async (theCase: Case): Promise<void> => {
  const form = await fetchReceiptForm(theCase)
  if (form) theCase.open(form)
}

const BY_COURT = '法院划转'
/** The form for money from one thing, whose seizures and sales have the labels `sources`. */
export const fetchProceedsForm = async (
  theCase: Case,
  sources: string[],
): Promise<CaseAction | undefined> => {
  const form = await fetchReceiptForm(theCase)
  if (!form?.fields?.some(({ key }) => key === 'source')) return form
  const narrow = (field: Field, choices: string[]) => ({
    ...field,
    choices,
    known: choices.length === 1 ? choices[0] : undefined,
  })
  const fields = form.fields.map((field) => {
    if (field.key === 'payer') return narrow(field, [BY_COURT])
    return field.key === 'source' ? narrow(field, sources) : field
  })
  // The key keeps its unsaved input apart from that of the other things.
  return { ...form, key: `receipt ${sources.join()}`, event: form.event ?? form.key, fields }
}
