import { getDataOrThrow } from '../../common/client'
import { bank } from '../api-client'
import type { useCase } from './use-case'

/** Opens the short form of 登记回款, which is fetched only now so that it costs the page nothing. */
export const openReceiptForm = async (theCase: ReturnType<typeof useCase>): Promise<void> => {
  try {
    const params = { path: { id: theCase.page.reference } }
    const { receipt } = await getDataOrThrow(bank.GET('/api/suits/{id}/judged', { params }))
    if (receipt) theCase.open({ ...receipt, route: 'judged' })
    else theCase.refusal = '本案尚未起诉：请在贷款页面补录还款。'
  } catch (error) {
    theCase.refusal = (error as Error).message
  }
}
