# 存证类别：法院回执。法院对立案申请的答复。
kind: court.receipt
label: 法院回执
basis: contract
legal_ground: 个人信息保护法第十三条第一款第二项 (履行合同所必需：依约主张债权)；民事诉讼法第一百二十二条
consent: none
late_after: 3600
retention_days: 10950
common: true
fields:
  - {name: contract_no, label: 合同编号, type: text, max: 40, class: C2, mask: last6, store: business, required: true}
  - {name: claim_no, label: 案件草稿编号, type: text, max: 40, class: C1, mask: none, required: true}
  - {name: court, label: 法院, type: text, max: 64, class: C1, mask: none, required: true}
  - {name: receipt_no, label: 回执编号, type: text, max: 64, class: C1, mask: none, required: true}
  - {name: result, label: 答复, type: enum, choices: [已收到, 已立案, 退回补正, 不予受理], class: C1, mask: none, required: true}
  - {name: case_no, label: 案号, type: text, max: 64, class: C2, mask: hidden, store: business, required: false, required_when: result=已立案}
  - {name: reason, label: 退回或不予受理的原因, type: text, max: 500, class: C2, mask: hidden, store: business, required: false}
  - {name: occurred_at, label: 回执时间, type: time, class: C2, mask: none, store: business, required: true}
  - {name: file/1, label: 回执文书, type: file, class: C2, mask: hidden, required: false}
