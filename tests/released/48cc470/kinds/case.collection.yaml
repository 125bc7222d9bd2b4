# 存证类别：起诉信息采集。机器人从各业务系统读到的内容，连同页面、时间和截图；所读系统里的原件另有存证。
kind: case.collection
label: 起诉信息采集
basis: contract
legal_ground: 个人信息保护法第十三条第一款第二项 (履行合同所必需：依约主张债权)；民事诉讼法第一百二十二条
consent: none
late_after: 86400
retention_days: 10950
common: true
fields:
  - {name: contract_no, label: 合同编号, type: text, max: 40, class: C2, mask: last6, store: business, required: true}
  - {name: systems, label: 采集的系统, type: text, max: 400, class: C1, mask: none, required: true}
  - {name: values_n, label: 读到的项数, type: text, max: 6, class: C1, mask: none, required: true}
  - {name: unknown_n, label: 没有对照的项数, type: text, max: 6, class: C1, mask: none, required: true}
  - {name: files_n, label: 附入的文件数, type: text, max: 6, class: C1, mask: none, required: true}
  - {name: files_known_n, label: 与已固定原件相同的文件数, type: text, max: 6, class: C1, mask: none, required: true}
  - {name: occurred_at, label: 采集时间, type: time, class: C2, mask: none, store: business, required: true}
  - {name: file/1, label: 采集内容, type: file, class: C2, mask: hidden, required: true}
