/** The sentences on what a suit asks for besides money. */
import { longDate } from '../common/format'
import type { Suit } from './display-text'

export const describeDeclaration = ({ declaration }: Pick<Suit, 'declaration'>): string => {
  if (!declaration) return ''
  const asked = '银行在起诉状里要求提前还清全部借款（提前到期）'
  return declaration.due_on
    ? `${asked}，从 ${longDate(declaration.due_on)}起算。法院还没有认定。`
    : `${asked}，从每位借款人都收到起诉状那天起算。在这以前，“今天要还”只算已经逾期的钱。`
}

export const describeCollateral = (
  { collateral }: Pick<Suit, 'collateral'>,
  isDecided: boolean,
): string => {
  if (!collateral) return ''
  const sale = `拍卖或者变卖${collateral.things.join('、')}，用卖得的钱还款`
  if (collateral.is_granted) return `按法院的文书，到期不还的，银行可以申请${sale}。`
  return `银行还要求${sale}。${isDecided ? '法院是否支持，请看法院的文书。' : ''}`
}
