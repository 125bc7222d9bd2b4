# 存证类别：通知与催收。逾期提醒、催收、宣布提前到期、解除合同，及其送达回执。通话录音只存摘要，不存声音样本。
kind: loan.notice
label: 通知与催收
basis: contract
legal_ground: 个人信息保护法第十三条第一款第二项 (订立、履行合同所必需)
consent: none
late_after: 3600
retention_days: 10950
common: true
fields:
  - {name: contract_no, label: 合同编号, type: text, max: 40, class: C2, mask: last6, store: business, required: true}
  - {name: note_no, label: 借据编号, type: text, max: 40, class: C2, mask: last6, store: business, required: false}
  - {name: notice_no, label: 通知编号, type: text, max: 40, class: C1, mask: none, required: true}
  - {name: notice_kind, label: 通知类型, type: enum, choices: [短信催收, 电话催收, 催收函, 上门催收, 宣布提前到期, 解除合同], class: C1, mask: none, required: true}
  - {name: channel, label: 发送方式, type: enum, choices: [短信, 电话, 信函, 电子邮件, 手机银行, 上门, 邮寄及电子送达], class: C1, mask: none, required: true}
  - {name: party.name, label: 收件人, type: text, max: 96, class: C2, mask: name, required: false}
  - {name: party.id_number, label: 收件人的证件号码或代码, type: text, max: 64, class: C2, mask: hidden, required: false}   # 有同名当事人时据此区分
  - {name: target, label: 接收号码或地址, type: text, max: 256, class: C2, mask: hidden, required: false}
  - {name: content_sm3, label: 通知内容的 SM3, type: text, max: 64, class: C1, mask: none, required: false}
  - {name: template_id, label: 文本模板编号, type: text, max: 64, class: C1, mask: none, required: false}
  - {name: amount, label: 通知所载金额, type: money, class: C2, mask: hidden, store: business, required: false, required_when: notice_kind=宣布提前到期}
  - {name: deadline, label: 履行期限, type: date, not_before: 1990-01-01, class: C2, mask: none, store: business, required: false}
  - {name: delivery, label: 送达结果, type: enum, choices: [已送达, 已签收, 未送达, 拒收, 无人接听, 待回执], class: C2, mask: none, store: business, required: true}
  - {name: delivered_at, label: 送达时间, type: time, class: C2, mask: none, store: business, required: false}
  - {name: delivered_on, label: 送达日期, type: date, not_before: 1990-01-01, class: C2, mask: none, store: business, required: false}   # 来源只有日期时，代替 delivered_at
  - {name: delivery_source, label: 回执来源, type: text, max: 64, class: C1, mask: none, required: false}
  - {name: recording_sm3, label: 通话录音的 SM3, type: text, max: 64, class: C2, mask: hidden, store: business, required: false}
  - {name: overdue_since, label: 逾期起日, type: date, not_before: 1990-01-01, class: C2, mask: none, store: business, required: false}
  - {name: overdue_days, label: 逾期天数, type: text, max: 6, class: C2, mask: none, store: business, required: false}
  - {name: occurred_at, label: 发出时间, type: time, class: C2, mask: none, store: business, required: true}
  - {name: occurred_on, label: 发出日期, type: date, not_before: 1990-01-01, class: C2, mask: none, store: business, required: false}   # 来源只有日期时，代替 occurred_at
  - {name: file/1, label: 通知文件, type: file, class: C2, mask: hidden, required: false}
  - {name: file/2, label: 送达回执, type: file, class: C2, mask: hidden, required: false}
