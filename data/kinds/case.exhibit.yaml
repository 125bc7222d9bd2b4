# 存证类别：起诉用材料。把没有原件的记录（还款、放款、核验等）排成法院能看的文件；所依据的记录在发生时已分别固定。
kind: case.exhibit
label: 起诉用材料
basis: contract
legal_ground: 个人信息保护法第十三条第一款第二项 (履行合同所必需：依约主张债权)；民事诉讼法第一百二十二条
consent: none
late_after: 3600
retention_days: 10950
common: true
fields:
  - {name: contract_no, label: 合同编号, type: text, max: 40, class: C2, mask: last6, store: business, required: true}
  - {name: claim_no, label: 案件草稿编号, type: text, max: 40, class: C1, mask: none, required: true}
  - {name: title, label: 材料名称, type: text, max: 96, class: C1, mask: none, required: true}
  - {name: records, label: 所依据的证据编号, type: text, max: 4000, class: C1, mask: none, required: false}
  - {name: records_n, label: 所依据的记录数, type: text, max: 6, class: C1, mask: none, required: true}
  - {name: terms, label: 按贷款人设置计算的条件, type: text, max: 200, class: C1, mask: none, required: false}
  - {name: occurred_at, label: 生成时间, type: time, class: C2, mask: none, store: business, required: true}
  - {name: remainder, label: 前案判决未处理部分的计算条件, type: text, max: 4000, class: C2, mask: hidden, store: business, required: false}
  - {name: basis, label: 作为起算点的账面余额, type: text, max: 12000, class: C2, mask: hidden, store: business, required: false}
  - {name: file/1, label: 材料, type: file, class: C2, mask: hidden, required: true}
