# 存证类别：授权。五份授权协议之一的签署：业务、企业征信、个人征信、敏感个人信息、经营实体信息。
kind: consent.grant
label: 授权
basis: duty
legal_ground: 个人信息保护法第十四条、第十五条、第六十九条 (同意及其撤回须能证明)
consent: none
late_after: 3600
retention_days: 10950
common: true
fields:
  - {name: contract_no, label: 合同编号, type: text, max: 40, class: C2, mask: last6, store: business, required: true}
  - {name: consent_no, label: 授权书编号, type: text, max: 40, class: C1, mask: none, required: true}
  - {name: agreement, label: 授权协议, type: enum, choices: [业务授权, 企业征信授权, 个人征信授权, 敏感个人信息授权, 经营实体信息授权], class: C1, mask: none, required: true}
  - {name: version, label: 协议版本, type: text, max: 32, class: C1, mask: none, required: true}
  - {name: purposes, label: 处理目的, type: text, max: 200, class: C1, mask: none, required: true}
  - {name: scope, label: 处理的信息范围, type: text, max: 500, class: C1, mask: none, required: false}
  - {name: receivers, label: 接收方, type: text, max: 500, class: C1, mask: none, required: false}
  - {name: separate_consent, label: 单独同意, type: enum, choices: [是, 否], class: C1, mask: none, required: false, required_when: agreement=敏感个人信息授权}
  - {name: subject.name, label: 信息主体名称, type: text, max: 96, class: C2, mask: name, required: true}
  - {name: subject.id_number, label: 信息主体证件号码, type: id_number, class: C2, mask: id, required: false}
  - {name: subject.credit_code, label: 信息主体统一社会信用代码, type: credit_code, class: C2, mask: id, required: false}
  - {name: grantor.name, label: 签署人姓名, type: text, max: 96, class: C2, mask: name, required: false}
  - {name: grantor.id_number, label: 签署人证件号码, type: id_number, class: C2, mask: id, required: false}
  - {name: valid_from, label: 有效期起, type: date, class: C1, mask: none, required: false}
  - {name: valid_until, label: 有效期止, type: date, not_before: valid_from, class: C1, mask: none, required: false}
  - {name: institution_code, label: 征信查询机构代码, type: text, max: 14, class: C1, mask: none, required: false}
  - {name: template_id, label: 文本模板编号, type: text, max: 64, class: C1, mask: none, required: false}
  - {name: template_sm3, label: 文本模板的 SM3, type: text, max: 64, class: C1, mask: none, required: false}
  - {name: channel, label: 渠道, type: enum, choices: [手机银行, 网上银行, 柜面, 其他], class: C1, mask: none, required: false}
  - {name: method, label: 签署方式, type: enum, choices: [勾选并电子签名, 数字证书签名, 柜面签字, 其他], class: C1, mask: none, required: false}
  - {name: read_seconds, label: 阅读时长（秒）, type: text, max: 8, class: C1, mask: none, required: false}
  - {name: device_sm3, label: 设备标识的 SM3, type: text, max: 64, class: C2, mask: hidden, store: business, required: false}
  - {name: ip, label: 网络地址, type: text, max: 45, class: C2, mask: ip, required: false}
  - {name: signature.result, label: 电子签名核验结果, type: enum, choices: [未签名, 有效, 有效但证书未被信任, 无效, 不支持], class: C1, mask: none, required: false, derived: true}
  - {name: signature.signer, label: 签名人, type: text, max: 200, class: C2, mask: name, required: false, derived: true}
  - {name: signature.time, label: 签名时间, type: text, max: 64, class: C2, mask: none, store: business, required: false, derived: true}
  - {name: signature.algorithm, label: 签名算法, type: text, max: 64, class: C1, mask: none, required: false, derived: true}
  - {name: signature.detail, label: 签名核验说明, type: text, max: 200, class: C1, mask: none, required: false, derived: true}
  - {name: occurred_at, label: 授权时间, type: time, class: C2, mask: none, store: business, required: true}
  - {name: file/1, label: 授权书, type: file, class: C2, mask: hidden, required: false}
