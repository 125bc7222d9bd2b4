# 存证类别：案件既往金额。未在本系统起草的案件的起诉金额和此前已收回的金额，只用于统计。同一案件以最新一条为准，未填的为不详。
kind: case.totals
label: 案件既往金额
basis: contract
legal_ground: 个人信息保护法第十三条第一款第二项 (履行合同所必需：依约主张债权)
consent: none
late_after: 604800
retention_days: 10950
common: true
fields:
  - {name: contract_no, label: 合同编号, type: text, max: 40, class: C2, mask: last6, store: business, required: true}
  - {name: suit, label: 诉讼编号, type: text, max: 64, class: C1, mask: none, required: true}
  - {name: claimed, label: 起诉金额, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: recovered, label: 此前已收回, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: recovered_until, label: 已收回金额的截至日, type: date, not_before: 1990-01-01, class: C2, mask: none, store: business, required: false}
  - {name: in_year, label: 本年收回, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: in_year_until, label: 本年收回的截至日, type: date, not_before: 1990-01-01, class: C2, mask: none, store: business, required: false}
  - {name: occurred_at, label: 登记时间, type: time, class: C2, mask: none, store: business, required: true}
