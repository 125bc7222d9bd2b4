/**
 * Display labels for some options of the server's forms. The option values are part of the released
 * API and are stored, so they cannot be reworded. The pages show these labels instead.
 */
const LABELS = new Map([
  ['还没有人', '暂不指定'],
  ['还没有盖章的', '未盖章的文书'],
  ['是输错了', '录入有误'],
  ['照原样，证件上就是这样', '与证件一致，按原样录入'],
  ['不设', '不设置'],
  ['并入别的企业', '被其他企业合并'],
  ['没有登记', '未登记'],
  ['没有财产而终结', '因无财产终结'],
  ['对方直接付的费用', '对方直接支付的费用'],
  ['只用于这家支行', '仅本支行'],
  ['用于本行所有支行', '本行所有支行'],
  ['另一件', '另案'],
  ['按合同约定', '按合同约定，含复利'],
  ['按合同罚息利率，不计复利', '按合同约定，不含复利'],
])

export const choiceLabel = (value: string): string => LABELS.get(value) ?? value
