# 存证类别：和解协议。借款人和本行都同意一个还款方案时，由系统登记。未达成的方案不存证。
kind: loan.settlement
label: 和解协议
basis: contract
legal_ground: 个人信息保护法第十三条第一款第二项 (订立、履行合同所必需)
consent: none
late_after: 3600
retention_days: 10950
common: true
fields:
  - {name: contract_no, label: 合同编号, type: text, max: 40, class: C2, mask: last6, store: business, required: true}
  - {name: offer_no, label: 方案序号, type: text, max: 20, class: C1, mask: none, required: true}
  - {name: owed, label: 提出方案时的欠款, type: money, class: C2, mask: none, store: business, required: true}
  - {name: amount, label: 还款总额, type: money, class: C2, mask: none, store: business, required: true}
  - {name: plan, label: 各期还款日和金额, type: text, max: 4000, class: C2, mask: hidden, store: business, required: true}
  - {name: party.name, label: 同意方案的借款人, type: text, max: 96, class: C2, mask: name, required: true}
  - {name: occurred_at, label: 达成时间, type: time, class: C2, mask: none, store: business, required: true}
