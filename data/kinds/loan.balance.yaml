# 存证类别：账面余额。银行账上一笔借据在某日日终尚欠的金额，以日期最晚的一条为准；记录不能解释余额的，欠款从余额起算。
kind: loan.balance
label: 账面余额
basis: contract
legal_ground: 个人信息保护法第十三条第一款第二项 (订立、履行合同所必需)
consent: none
late_after: 86400       # 从余额日结束时起算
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
  - {name: balance.overdue, label: 逾期本金, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: overdue_since, label: 首次逾期日, type: date, not_before: 1990-01-01, class: C2, mask: none, store: business, required: false}
  - {name: overdue_days, label: 逾期天数, type: text, max: 6, class: C2, mask: none, store: business, required: false}   # 含余额日当天；0 表示没有逾期
  - {name: interest_complete, label: 欠息是否完整, type: enum, choices: [是, 否], class: C2, mask: none, store: business, required: false}   # 是：含表外欠息、罚息和复利，并计至余额日
