# 存证类别：起诉状。递交法院的起诉状。
kind: case.complaint
label: 起诉状
basis: contract
legal_ground: 个人信息保护法第十三条第一款第二项 (履行合同所必需：依约主张债权)；民事诉讼法第一百二十二条
consent: none
late_after: 3600
retention_days: 10950
common: true
fields:
  - {name: contract_no, label: 合同编号, type: text, max: 40, class: C2, mask: last6, store: business, required: true}
  - {name: claim_no, label: 案件草稿编号, type: text, max: 40, class: C1, mask: none, required: true}
  - {name: court, label: 受诉法院, type: text, max: 64, class: C1, mask: none, required: true}
  - {name: court_code, label: 法院代码, type: text, max: 16, class: C1, mask: none, required: false}
  - {name: evidence_list, label: 证据清单, type: text, max: 4000, class: C1, mask: none, required: false}
  - {name: confirmed_by, label: 确认人编号, type: text, max: 40, class: C1, mask: none, required: false}
  - {name: occurred_at, label: 递交时间, type: time, class: C2, mask: none, store: business, required: true}
  - {name: file/1, label: 起诉状, type: file, class: C2, mask: hidden, required: true}
  - {name: file/2, label: 要素表, type: file, class: C2, mask: hidden, required: false}
