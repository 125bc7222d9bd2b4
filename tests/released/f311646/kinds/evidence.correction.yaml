# 存证类别：更正。原记录不变、不删；更正说明哪一条、哪一项、改为什么、为什么。
kind: evidence.correction
label: 更正
basis: duty
legal_ground: 个人信息保护法第八条 (保证个人信息的质量)、第四十六条 (更正、补充)
consent: none
late_after: 3600
retention_days: 10950
common: true
fields:
  - {name: contract_no, label: 合同编号, type: text, max: 40, class: C2, mask: last6, store: business, required: true}
  - {name: corrects, label: 所更正的事件编号, type: text, max: 64, class: C1, mask: none, required: true}
  - {name: field, label: 所更正的字段, type: text, max: 64, class: C1, mask: none, required: true}
  - {name: value, label: 更正后的内容, type: text, max: 500, class: C2, mask: hidden, store: business, required: true}
  - {name: reason, label: 更正原因, type: text, max: 200, class: C2, mask: none, store: business, required: true}
  - {name: occurred_at, label: 更正时间, type: time, class: C2, mask: none, store: business, required: true}
