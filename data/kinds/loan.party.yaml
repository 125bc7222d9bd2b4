# 存证类别：当事人。借款人、共同借款人、保证人的身份与送达信息。婚姻、家庭、收入、学历不在其中：一律不收。
kind: loan.party
label: 当事人
basis: contract
legal_ground: 个人信息保护法第十三条第一款第二项 (订立、履行合同所必需)
consent: none
late_after: 3600
retention_days: 10950
common: true
fields:
  - {name: contract_no, label: 合同编号, type: text, max: 40, class: C2, mask: last6, store: business, required: true}
  - {name: role, label: 当事人类型, type: enum, choices: [企业, 小微企业, 个体工商户, 小微企业主, 共同借款人, 保证人, 抵押人, 出质人], class: C1, mask: none, required: true}
  - {name: name, label: 姓名或名称, type: text, max: 96, class: C2, mask: name, required: true}
  - {name: id_type, label: 证件类型, type: enum, choices: [居民身份证, 临时居民身份证, 港澳台居民居住证, 外国人永久居留身份证, 港澳居民来往内地通行证, 台湾居民来往大陆通行证, 护照, 营业执照], class: C2, mask: none, store: business, required: true}
  - {name: id_number, label: 证件号码, type: id_number, class: C2, mask: id, required: false, required_when: id_type=居民身份证|临时居民身份证|港澳台居民居住证|外国人永久居留身份证|港澳居民来往内地通行证|台湾居民来往大陆通行证|护照}
  - {name: credit_code, label: 统一社会信用代码, type: credit_code, class: C2, mask: id, required: false, required_when: id_type=营业执照}
  - {name: person.name, label: 法定代表人或经营者, type: text, max: 96, class: C2, mask: name, required: false}
  - {name: enterprise.name, label: 经营实体名称, type: text, max: 96, class: C2, mask: name, required: false}
  - {name: person.post, label: 法定代表人职务, type: text, max: 32, class: C1, mask: none, required: false}
  - {name: enterprise.type, label: 单位组织形式, type: text, max: 32, class: C1, mask: none, required: false}
  - {name: enterprise.ownership, label: 所有制性质, type: enum, choices: [民营, 国有, 国有控股, 国有参股, 其他], class: C1, mask: none, required: false}
  - {name: sex, label: 性别, type: enum, choices: [男, 女], class: C2, mask: hidden, required: false}
  - {name: birth_date, label: 出生日期, type: date, class: C2, mask: hidden, required: false}
  - {name: people, label: 民族, type: text, max: 16, class: C2, mask: hidden, required: false}
  - {name: phone, label: 手机号, type: phone, class: C2, mask: phone, required: false}
  - {name: address, label: 住所, type: text, max: 256, class: C2, mask: address, required: false}
  - {name: service_address, label: 送达地址, type: text, max: 256, class: C2, mask: address, required: false}
  - {name: e_service, label: 同意电子送达, type: enum, choices: [是, 否], class: C1, mask: none, required: false}
  - {name: email, label: 电子送达邮箱, type: text, max: 128, class: C2, mask: email, required: false}
  - {name: guarantee.mode, label: 保证方式, type: enum, choices: [连带责任保证, 一般保证], class: C1, mask: none, required: false}
  - {name: guarantee.months, label: 保证期间月数, type: text, max: 4, class: C1, mask: none, required: false}   # 0：没有约定
  - {name: guarantee.each, label: 保证期间分期计算, type: enum, choices: [是, 否], class: C1, mask: none, required: false}
  - {name: guarantee.max, label: 最高债权额, type: money, positive: true, class: C2, mask: hidden, store: business, required: false}
  - {name: guarantee.title, label: 保证合同名称, type: text, max: 64, class: C1, mask: none, required: false}
  - {name: guarantee.extended_to, label: 保证人书面同意展期至, type: date, not_before: 1990-01-01, class: C2, mask: none, store: business, required: false}
  - {name: guarantee.signed_on, label: 保证合同签订日, type: date, not_before: 1990-01-01, class: C2, mask: none, store: business, required: false}
  - {name: guarantee.in_contract, label: 保证是否载于借款合同, type: enum, choices: [是, 否], class: C1, mask: none, required: false}
  - {name: guarantee.is_max, label: 是否最高额保证, type: enum, choices: [是, 否], class: C1, mask: none, required: false}
  - {name: security.object, label: 担保物, type: text, max: 256, class: C2, mask: hidden, required: false}   # 抵押人、出质人：每件担保物、每名所有人一条记录
  - {name: security.signed_on, label: 担保合同签订日, type: date, not_before: 1990-01-01, class: C2, mask: none, store: business, required: false}
  - {name: security.registered, label: 担保登记种类, type: enum, choices: [正式, 预告, 未登记], class: C1, mask: none, required: false}
  - {name: security.max, label: 担保物的最高债权额, type: money, positive: true, class: C2, mask: hidden, store: business, required: false}
  - {name: security.fixed_on, label: 担保债权的确定日, type: date, not_before: 1990-01-01, class: C2, mask: none, store: business, required: false}
  - {name: security.in_contract, label: 抵质押是否载于借款合同, type: enum, choices: [是, 否], class: C1, mask: none, required: false}
  - {name: security.is_max, label: 是否最高额抵质押, type: enum, choices: [是, 否], class: C1, mask: none, required: false}
  - {name: occurred_at, label: 采集时间, type: time, class: C2, mask: none, store: business, required: true}
  - {name: occurred_on, label: 采集日期, type: date, not_before: 1990-01-01, class: C2, mask: none, store: business, required: false}   # 来源只有日期时，代替 occurred_at
  - {name: file/1, label: 证件影像, type: file, class: C2, mask: hidden, required: false}
  - {name: file/2, label: 送达地址确认书, type: file, class: C2, mask: hidden, required: false}
