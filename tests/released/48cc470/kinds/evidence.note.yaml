# 存证类别：附注。对一条记录的补充说明；原记录不变。
kind: evidence.note
label: 附注
basis: duty
legal_ground: 个人信息保护法第八条 (保证个人信息的质量)、第四十六条 (更正、补充)
consent: none
late_after: 3600
retention_days: 10950
common: true
fields:
  - {name: contract_no, label: 合同编号, type: text, max: 40, class: C2, mask: last6, store: business, required: true}
  - {name: about, label: 所说明的事件编号, type: text, max: 64, class: C1, mask: none, required: true}
  - {name: reason, label: 附注原因, type: enum, choices: [补充说明, 异议, 来源说明, 保全, 其他], class: C1, mask: none, required: true}
  - {name: note, label: 说明, type: text, max: 1000, class: C2, mask: hidden, store: business, required: true}
  - {name: author, label: 说明人编号, type: text, max: 40, class: C1, mask: none, required: false}
  - {name: occurred_at, label: 说明时间, type: time, class: C2, mask: none, store: business, required: true}
  - {name: file/1, label: 附件, type: file, class: C2, mask: hidden, required: false}
