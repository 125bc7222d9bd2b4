# 存证类别：贷款状态。破产受理、死亡、注销写明是哪一位当事人；不写的，指借款人。
# 误登的状态更正为“登记有误”，此后不起作用。
kind: loan.status
label: 贷款状态
basis: contract
legal_ground: 个人信息保护法第十三条第一款第二项 (订立、履行合同所必需)
consent: none
late_after: 3600
retention_days: 10950
common: true
fields:
  - {name: contract_no, label: 合同编号, type: text, max: 40, class: C2, mask: last6, store: business, required: true}
  - {name: note_no, label: 借据编号, type: text, max: 40, class: C2, mask: last6, store: business, required: false}
  - {name: status, label: 状态, type: enum, choices: [结清, 核销, 债权转让, 债权转回, 破产受理, 死亡, 注销, 登记有误], class: C2, mask: none, store: business, required: true}
  - {name: party.name, label: 当事人, type: text, max: 96, class: C2, mask: name, required: false}
  - {name: party.id_number, label: 当事人的证件号码或代码, type: text, max: 64, class: C2, mask: hidden, required: false}   # 有同名当事人时据此区分
  - {name: occurred_at, label: 发生时间, type: time, class: C2, mask: none, store: business, required: true}
  - {name: occurred_on, label: 发生日期, type: date, not_before: 1990-01-01, class: C2, mask: none, store: business, required: false}   # 来源只有日期时，代替 occurred_at
  - {name: notified_on, label: 转让通知送达日, type: date, not_before: 1990-01-01, class: C2, mask: none, store: business, required: false}   # 债权转让通知债务人之日
  - {name: file/1, label: 证明文件, type: file, class: C2, mask: hidden, required: false}
