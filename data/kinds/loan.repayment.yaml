# 存证类别：还款。银行放弃的金额记为渠道“减免”，法院划转的款项记为“法院执行款”；冲正另记一条，金额与原来的相同，写明所冲正的流水号。
kind: loan.repayment
label: 还款
basis: contract
legal_ground: 个人信息保护法第十三条第一款第二项 (订立、履行合同所必需)
consent: none
late_after: 3600
retention_days: 10950
common: true
fields:
  - {name: contract_no, label: 合同编号, type: text, max: 40, class: C2, mask: last6, store: business, required: true}
  - {name: note_no, label: 借据编号, type: text, max: 40, class: C2, mask: last6, store: business, required: true}
  - {name: occurred_at, label: 还款时间, type: time, class: C2, mask: none, store: business, required: true}
  - {name: occurred_on, label: 还款日期, type: date, not_before: 1990-01-01, class: C2, mask: none, store: business, required: false}   # 来源只有日期时，代替 occurred_at
  - {name: principal, label: 还本金额, type: money, class: C2, mask: hidden, store: business, required: true}
  - {name: interest, label: 还息金额, type: money, class: C2, mask: hidden, store: business, required: true}
  - {name: penalty, label: 罚息金额, type: money, class: C2, mask: hidden, store: business, required: true}
  - {name: balance, label: 余额, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: compound, label: 复利金额, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: unsplit, label: 未分本息部分, type: money, class: C2, mask: hidden, store: business, required: false}   # 以上四项之外、不知还的是哪一项的金额
  - {name: channel, label: 还款渠道, type: enum, choices: [手机银行, 网上银行, 柜面, 自动扣款, 代偿, 减免, 法院执行款], class: C1, mask: none, required: false}
  - {name: transaction_no, label: 核心交易流水号, type: text, max: 40, class: C2, mask: last6, store: business, required: false}
  - {name: reverses, label: 所冲正的流水号, type: text, max: 40, class: C2, mask: last6, store: business, required: false}
  - {name: party.name, label: 还款人, type: text, max: 96, class: C2, mask: name, required: false}   # 不是借款人还的才写
  - {name: party.id_number, label: 还款人的证件号码或代码, type: text, max: 64, class: C2, mask: hidden, required: false}   # 有同名当事人时据此区分
  - {name: payer.account, label: 付款账号, type: account, class: C2, mask: card, required: false}
  - {name: balance.interest, label: 欠息余额, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: balance.penalty, label: 罚息余额, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: balance.compound, label: 复利余额, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: balance.as_of, label: 余额截止日, type: date, not_before: 1990-01-01, class: C2, mask: none, store: business, required: false}
  - {name: calc_rule_version, label: 计算规则版本, type: text, max: 32, class: C1, mask: none, required: false}
  - {name: calc_sm3, label: 计算过程的 SM3, type: text, max: 64, class: C1, mask: none, required: false}
  - {name: overdue_since, label: 逾期起日, type: date, not_before: 1990-01-01, class: C2, mask: none, store: business, required: false}
  - {name: overdue_days, label: 逾期天数, type: text, max: 6, class: C2, mask: none, store: business, required: false}
