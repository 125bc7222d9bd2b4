# 存证类别：借款合同。字段类别 (class) 依 JR/T 0171：C1 内部、C2 可识别或财务信息、C3 鉴别信息 (一律不收)。
kind: loan.contract
label: 借款合同
basis: contract
legal_ground: 个人信息保护法第十三条第一款第二项 (订立、履行合同所必需)
consent: none
late_after: 3600        # 秒；固证时延超过即报 late
retention_days: 10950
common: true
fields:
  - {name: contract_no, label: 合同编号, type: text, max: 40, class: C2, mask: last6, store: business, required: true}
  - {name: borrower.kind, label: 客户类型, type: enum, choices: [企业, 小微企业, 个体工商户, 小微企业主], class: C1, mask: none, required: true}
  - {name: borrower.name, label: 借款人名称, type: text, max: 96, class: C2, mask: name, required: true}
  - {name: borrower.id_type, label: 证件类型, type: enum, choices: [居民身份证, 临时居民身份证, 港澳台居民居住证, 外国人永久居留身份证, 港澳居民来往内地通行证, 台湾居民来往大陆通行证, 护照], class: C2, mask: none, store: business, required: true}
  - {name: borrower.id_number, label: 证件号码, type: id_number, class: C2, mask: id, required: true}
  - {name: borrower.credit_code, label: 统一社会信用代码, type: credit_code, class: C2, mask: id, required: false}
  - {name: borrower.phone, label: 手机号, type: phone, class: C2, mask: phone, required: true}
  - {name: amount, label: 合同金额, type: money, positive: true, class: C2, mask: hidden, store: business, required: true}
  - {name: rate, label: 年利率, type: rate, class: C2, mask: none, store: business, required: true}   # 百分数
  - {name: term.start, label: 起始日, type: date, not_before: 1990-01-01, class: C2, mask: none, store: business, required: true}
  - {name: term.end, label: 到期日, type: date, not_before: term.start, class: C2, mask: none, store: business, required: true}
  - {name: repayment_method, label: 还款方式, type: text, max: 96, class: C2, mask: none, store: business, required: true}
  - {name: occurred_at, label: 签署时间, type: time, class: C2, mask: none, store: business, required: true}
  - {name: occurred_on, label: 签署日期, type: date, not_before: 1990-01-01, class: C2, mask: none, store: business, required: false}   # 来源只有日期时，代替 occurred_at
  - {name: file/1, label: 合同文件, type: file, class: C2, mask: hidden, required: true}
  - {name: lender, label: 贷款人, type: text, max: 96, class: C1, mask: none, required: false}
  - {name: sub_branch, label: 经办支行, type: text, max: 96, class: C1, mask: none, required: false}
  - {name: product, label: 产品, type: text, max: 64, class: C1, mask: none, required: false}
  - {name: currency, label: 币种, type: enum, choices: [人民币], class: C1, mask: none, required: false}
  - {name: purpose, label: 借款用途, type: text, max: 128, class: C2, mask: hidden, store: business, required: false}
  - {name: rate_type, label: 利率类型, type: enum, choices: [固定利率, LPR 加点], class: C2, mask: none, store: business, required: false}
  - {name: rate_bp, label: 加点（基点）, type: text, max: 8, class: C2, mask: none, store: business, required: false}
  - {name: penalty_rate, label: 罚息年利率, type: rate, class: C2, mask: none, store: business, required: false}
  - {name: day_base, label: 计息年天数, type: enum, choices: [360, 365], class: C1, mask: none, required: false}
  - {name: compound_rule, label: 复利, type: enum, choices: [计收, 不计收, 按罚息利率计收], class: C1, mask: none, required: false}
  - {name: rest_days, label: 节假日顺延, type: enum, choices: [顺延, 仅到期日顺延, 不顺延], class: C1, mask: none, required: false}
  - {name: grace_days, label: 宽限期天数, type: text, max: 3, class: C1, mask: none, required: false}
  - {name: allocation, label: 还款顺序, type: enum, choices: [费用利息本金, 先本后息, 逾期90天后先本后息], class: C1, mask: none, required: false}
  - {name: repay_day, label: 还款日, type: text, max: 8, class: C2, mask: none, store: business, required: false}
  - {name: disburse.account, label: 放款账号, type: account, class: C2, mask: card, required: false}
  - {name: repay.account, label: 还款账号, type: account, class: C2, mask: card, required: false}
  - {name: guarantee, label: 担保概况, type: text, max: 256, class: C2, mask: hidden, store: business, required: false}
  - {name: guarantor.name, label: 保证人, type: text, max: 96, class: C2, mask: name, required: false}
  - {name: clause.acceleration, label: 提前到期条款, type: text, max: 32, class: C1, mask: none, required: false}
  - {name: clause.jurisdiction, label: 管辖条款, type: text, max: 32, class: C1, mask: none, required: false}
  - {name: clause.costs, label: 费用承担条款, type: text, max: 32, class: C1, mask: none, required: false}
  - {name: clause.service, label: 送达地址条款, type: text, max: 32, class: C1, mask: none, required: false}
  - {name: template_version, label: 文本模板版本, type: text, max: 32, class: C1, mask: none, required: false}
  - {name: template_id, label: 文本模板编号, type: text, max: 64, class: C1, mask: none, required: false}
  - {name: template_sm3, label: 文本模板的 SM3, type: text, max: 64, class: C1, mask: none, required: false}
  - {name: channel, label: 渠道, type: enum, choices: [手机银行, 网上银行, 柜面, 其他], class: C1, mask: none, required: false}
  - {name: method, label: 签署方式, type: enum, choices: [勾选并电子签名, 数字证书签名, 柜面签字, 其他], class: C1, mask: none, required: false}
  - {name: read_seconds, label: 阅读时长（秒）, type: text, max: 8, class: C1, mask: none, required: false}
  - {name: device_sm3, label: 设备标识的 SM3, type: text, max: 64, class: C2, mask: hidden, store: business, required: false}
  - {name: ip, label: 网络地址, type: text, max: 45, class: C2, mask: ip, required: false}
  - {name: from_note, label: 按借据记入的项目, type: text, max: 64, class: C1, mask: none, required: false}   # 导入的表格未提供、未经对照合同的项目
  - {name: signature.result, label: 电子签名核验结果, type: enum, choices: [未签名, 有效, 有效但证书未被信任, 无效, 不支持, 有效但其后被改动], class: C1, mask: none, required: false, derived: true}
  - {name: signature.signer, label: 签名人, type: text, max: 200, class: C2, mask: name, required: false, derived: true}
  - {name: signature.time, label: 签名时间, type: text, max: 64, class: C2, mask: none, store: business, required: false, derived: true}
  - {name: signature.algorithm, label: 签名算法, type: text, max: 64, class: C1, mask: none, required: false, derived: true}
  - {name: signature.detail, label: 签名核验说明, type: text, max: 400, class: C1, mask: none, required: false, derived: true}
