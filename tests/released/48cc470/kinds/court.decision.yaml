# 存证类别：裁判文书。判决、裁定、调解、支付令与执行文书。
kind: court.decision
label: 裁判文书
basis: contract
legal_ground: 个人信息保护法第十三条第一款第二项 (履行合同所必需：依约主张债权)；民事诉讼法第一百二十二条
consent: none
late_after: 3600
retention_days: 10950
common: true
fields:
  - {name: contract_no, label: 合同编号, type: text, max: 40, class: C2, mask: last6, store: business, required: true}
  - {name: court, label: 法院, type: text, max: 64, class: C1, mask: none, required: true}
  - {name: case_no, label: 案号, type: text, max: 64, class: C2, mask: hidden, store: business, required: true}
  - {name: decision_kind, label: 文书类型, type: enum, choices: [判决书, 裁定书, 调解书, 支付令, 执行裁定书], class: C1, mask: none, required: true}
  - {name: amount_awarded, label: 裁判确认的金额, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: effective_on, label: 生效日期, type: date, not_before: 1990-01-01, class: C2, mask: none, store: business, required: false}
  - {name: occurred_at, label: 文书日期时间, type: time, class: C2, mask: none, store: business, required: true}
  - {name: file/1, label: 裁判文书, type: file, class: C2, mask: hidden, required: true}
