# 存证类别：放款。
kind: loan.drawdown
label: 放款
basis: contract
legal_ground: 个人信息保护法第十三条第一款第二项 (订立、履行合同所必需)
consent: none
late_after: 3600
retention_days: 10950
common: true
fields:
  - {name: contract_no, label: 合同编号, type: text, max: 40, class: C2, mask: last6, store: business, required: true}
  - {name: note_no, label: 借据编号, type: text, max: 40, class: C2, mask: last6, store: business, required: true}
  - {name: amount, label: 放款金额, type: money, positive: true, class: C2, mask: hidden, store: business, required: true}
  - {name: occurred_at, label: 放款时间, type: time, class: C2, mask: none, store: business, required: true}
  - {name: occurred_on, label: 放款日期, type: date, not_before: 1990-01-01, class: C2, mask: none, store: business, required: false}   # 来源只有日期时，代替 occurred_at
  - {name: payee.account, label: 收款账号, type: account, class: C2, mask: card, required: true}
  - {name: rate, label: 年利率, type: rate, class: C2, mask: none, store: business, required: true}
  - {name: term.end, label: 到期日, type: date, not_before: 1990-01-01, class: C2, mask: none, store: business, required: true}
  - {name: term.first_end, label: 原到期日, type: date, not_before: 1990-01-01, class: C2, mask: none, store: business, required: false}   # 展期前的到期日；不早于到期日的，视为未展期
  - {name: currency, label: 币种, type: enum, choices: [人民币], class: C1, mask: none, required: false}
  - {name: applied_at, label: 支用申请时间, type: time, class: C2, mask: none, store: business, required: false}
  - {name: approved_at, label: 审批时间, type: time, class: C2, mask: none, store: business, required: false}
  - {name: pay_mode, label: 支付方式, type: enum, choices: [自主支付, 受托支付], class: C2, mask: none, store: business, required: false}
  - {name: payee.name, label: 收款人, type: text, max: 96, class: C2, mask: name, required: false}
  - {name: repayment_method, label: 还款方式, type: text, max: 96, class: C2, mask: none, store: business, required: false}
  - {name: interest_day, label: 付息日（几号）, type: text, max: 2, class: C2, mask: none, store: business, required: false}   # 按月或按季付息、到期还本的，写明后无需还款计划
  - {name: transaction_no, label: 核心交易流水号, type: text, max: 40, class: C2, mask: last6, store: business, required: false}
  - {name: confirm.method, label: 支用确认方式, type: enum, choices: [人脸比对与活体检测, 短信核验, 数字证书, 柜面核验, 多重核验], class: C1, mask: none, required: false}
  - {name: confirm.result, label: 支用确认结果, type: enum, choices: [通过, 不通过], class: C2, mask: none, store: business, required: false}
  - {name: file/1, label: 借据, type: file, class: C2, mask: hidden, required: false}
