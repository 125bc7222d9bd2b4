# 存证类别：企业征信查询。查询的事实；信用报告的内容一律不收。
kind: credit.enterprise_inquiry
label: 企业征信查询
basis: consent
legal_ground: 企业征信授权 (授权协议)；征信业管理条例第二十一条
consent: enterprise_credit
late_after: 3600
retention_days: 10950
common: true
fields:
  - {name: contract_no, label: 合同编号, type: text, max: 40, class: C2, mask: last6, store: business, required: true}
  - {name: inquiry_no, label: 查询流水号, type: text, max: 40, class: C1, mask: none, required: true}
  - {name: query_purpose, label: 查询用途, type: enum, choices: [授信审批, 贷后管理, 担保资格审查], class: C1, mask: none, required: true}
  - {name: institution_code, label: 查询机构代码, type: text, max: 14, class: C1, mask: none, required: false}
  - {name: operator, label: 查询人或机器人编号, type: text, max: 40, class: C1, mask: none, required: false}
  - {name: report_no, label: 信用报告编号, type: text, max: 40, class: C2, mask: last6, store: business, required: false}
  - {name: subject.name, label: 信息主体名称, type: text, max: 96, class: C2, mask: name, required: true}
  - {name: subject.id_number, label: 信息主体证件号码, type: id_number, class: C2, mask: id, required: false}
  - {name: subject.credit_code, label: 信息主体统一社会信用代码, type: credit_code, class: C2, mask: id, required: true}
  - {name: occurred_at, label: 查询时间, type: time, class: C2, mask: none, store: business, required: true}
