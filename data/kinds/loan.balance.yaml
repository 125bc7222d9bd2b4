# 存证类别：账面余额。银行账上一笔借据在某日日终尚欠的金额，只用于核对，不改变计算的欠款。以日期最晚的一条为准。
kind: loan.balance
label: 账面余额
basis: contract
legal_ground: 个人信息保护法第十三条第一款第二项 (订立、履行合同所必需)
consent: none
late_after: 3600
retention_days: 10950
common: true
fields:
  - {name: contract_no, label: 合同编号, type: text, max: 40, class: C2, mask: last6, store: business, required: true}
  - {name: note_no, label: 借据编号, type: text, max: 40, class: C2, mask: last6, store: business, required: true}
  - {name: occurred_at, label: 余额时间, type: time, class: C2, mask: none, store: business, required: true}
  - {name: occurred_on, label: 余额日期, type: date, not_before: 1990-01-01, class: C2, mask: none, store: business, required: false}   # 来源只有日期时，代替 occurred_at
  - {name: balance, label: 本金余额, type: money, class: C2, mask: hidden, store: business, required: true}
  - {name: balance.interest, label: 欠息余额, type: money, class: C2, mask: hidden, store: business, required: false}   # 未写罚息、复利余额的，可以是三项的合计
  - {name: balance.penalty, label: 罚息余额, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: balance.compound, label: 复利余额, type: money, class: C2, mask: hidden, store: business, required: false}
