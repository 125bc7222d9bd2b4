import type { components } from '../api/phone'
import { daysLeftText, formatDateWithYearIfFar, formatYuan } from '../common/format'

export type CourtFee = components['schemas']['CourtFee']

const describeLastDay = ({ by, days }: CourtFee, today: string): string => {
  if (!by) return days ? `文书生效后 ${days} 日内交` : '哪天交，请看法院的文书'
  const day = formatDateWithYearIfFar(today, by)
  return by < today ? `期限是 ${day}` : `最晚 ${day}交（${daysLeftText(today, by)}）`
}

/** The fee's heading and explanation. Neither bank nor platform knows whether it has been paid. */
export const describeCourtFee = (fee: CourtFee, today: string): [string, string] => {
  if (!fee.amount) return ['诉讼费，请看法院的文书', '要不要交、交给谁、哪天交，都写在文书的后面。']
  const sum = `诉讼费 ${formatYuan(fee.amount)} 元`
  if (fee.payee === 'bank')
    return [
      `${sum}，付给银行`,
      '和欠款一起付，期限相同。被告一方一共付这么多。文书另外写了交给法院的，还要照文书交。',
    ]
  const toBank = fee.to_bank
    ? `还有诉讼费 ${formatYuan(fee.to_bank)} 元付给银行，和欠款一起付。`
    : ''
  return [
    `另有${sum}，交给法院\n${describeLastDay(fee, today)}`,
    `被告一方一共交这么多，交过的不用再交。不要转到还款的账户，怎么交请拨 12368 问法院。${toBank}`,
  ]
}
