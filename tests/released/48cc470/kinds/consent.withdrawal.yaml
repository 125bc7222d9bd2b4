# 存证类别：撤回授权。撤回只对以后的处理有效；已存证的记录和履行中合同的事件不受影响。
kind: consent.withdrawal
label: 撤回授权
basis: duty
legal_ground: 个人信息保护法第十四条、第十五条、第六十九条 (同意及其撤回须能证明)
consent: none
late_after: 3600
retention_days: 10950
common: true
fields:
  - {name: contract_no, label: 合同编号, type: text, max: 40, class: C2, mask: last6, store: business, required: true}
  - {name: consent_no, label: 所撤回的授权书编号, type: text, max: 40, class: C1, mask: none, required: true}
  - {name: agreement, label: 授权协议, type: enum, choices: [业务授权, 企业征信授权, 个人征信授权, 敏感个人信息授权, 经营实体信息授权], class: C1, mask: none, required: true}
  - {name: subject.name, label: 信息主体名称, type: text, max: 96, class: C2, mask: name, required: false}
  - {name: subject.id_number, label: 信息主体证件号码, type: id_number, class: C2, mask: id, required: false}
  - {name: subject.credit_code, label: 信息主体统一社会信用代码, type: credit_code, class: C2, mask: id, required: false}
  - {name: channel, label: 撤回渠道, type: enum, choices: [手机银行, 网上银行, 柜面, 电话, 信函], class: C1, mask: none, required: false}
  - {name: reason, label: 撤回原因, type: text, max: 200, class: C2, mask: hidden, store: business, required: false}
  - {name: occurred_at, label: 撤回时间, type: time, class: C2, mask: none, store: business, required: true}
  - {name: file/1, label: 撤回申请书, type: file, class: C2, mask: hidden, required: false}
