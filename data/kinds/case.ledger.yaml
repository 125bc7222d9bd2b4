# 存证类别：台账案件。从银行原有台账导入的合同、当事人和担保物，不是当时形成的证据。贷款另有合同或当事人记录的，以那些记录为准。
kind: case.ledger
label: 台账案件
basis: contract
legal_ground: 个人信息保护法第十三条第一款第二项 (履行合同所必需：依约主张债权)
consent: none
late_after: 604800
retention_days: 10950
common: true
fields:
  - {name: contract_no, label: 合同编号, type: text, max: 40, class: C2, mask: last6, store: business, required: true}
  - {name: borrower.name, label: 借款人名称, type: text, max: 96, class: C2, mask: name, required: true}
  - {name: lender, label: 贷款人, type: text, max: 96, class: C1, mask: none, required: false}
  - {name: sub_branch, label: 经办支行, type: text, max: 96, class: C1, mask: none, required: false}
  - {name: parties, label: 各被告, type: text, max: 4000, class: C2, mask: hidden, required: true}
  - {name: securities, label: 各担保物, type: text, max: 8000, class: C2, mask: hidden, required: false}
  - {name: assignment, label: 记录归属, type: text, max: 8000, class: C2, mask: hidden, required: false}   # 复核人对同一编号下其他记录的划分
  - {name: reason, label: 划分理由, type: text, max: 400, class: C2, mask: hidden, required: false}
  - {name: occurred_at, label: 发生日, type: time, class: C2, mask: none, store: business, required: false}
