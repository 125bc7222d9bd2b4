# 存证类别：工单办理记录。投诉、补偿、应急和退出的每一步由系统登记；涉及贷款的记入该笔贷款，随其销毁。
kind: operation.step
label: 工单办理记录
basis: none
legal_ground: 个人信息保护法第十三条第一款第三项 (履行法定义务所必需)
consent: none
late_after: 3600
retention_days: 1096
fields:
  - {name: process, label: 工单类别, type: text, max: 32, class: C1, mask: none, required: true}
  - {name: number, label: 工单编号, type: text, max: 32, class: C1, mask: none, required: true}
  - {name: event, label: 操作, type: text, max: 32, class: C1, mask: none, required: true}
  - {name: state, label: 操作后的状态, type: text, max: 32, class: C1, mask: none, required: true}
  - {name: occurred_at, label: 操作时间, type: time, class: C1, mask: none, required: true}
  - {name: by, label: 操作账号, type: text, max: 32, class: C1, mask: none, required: true}
  - {name: reason, label: 说明, type: text, max: 500, class: C2, mask: hidden, required: true}
  - {name: details, label: 全部填写内容, type: text, max: 4000, class: C2, mask: hidden, required: true}
  - {name: file/1, label: 附件, type: file, class: C2, mask: hidden, required: false}
