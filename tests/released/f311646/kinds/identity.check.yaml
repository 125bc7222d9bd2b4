# 存证类别：身份核验。谁签署的：核验的方式与结果。样本与特征模板 (C3) 一律不收，故此类别没有原件。
kind: identity.check
label: 身份核验
basis: consent
legal_ground: 个人信息保护法第二十九条 (处理敏感个人信息须取得单独同意)；履行中合同的核验依第十三条第一款第二项
consent: sensitive_info
consent_purpose: 身份核验
contract_carries: true   # 合同履行期内，撤回授权不妨碍存证
late_after: 3600
retention_days: 10950
common: true
fields:
  - {name: contract_no, label: 合同编号, type: text, max: 40, class: C2, mask: last6, store: business, required: true}
  - {name: subject.name, label: 信息主体名称, type: text, max: 96, class: C2, mask: name, required: true}
  - {name: subject.id_number, label: 信息主体证件号码, type: id_number, class: C2, mask: id, required: true}
  - {name: subject.credit_code, label: 信息主体统一社会信用代码, type: credit_code, class: C2, mask: id, required: false}
  - {name: occasion, label: 核验场合, type: enum, choices: [授信申请, 签署授权, 签署借款合同, 支用, 还款, 其他], class: C1, mask: none, required: true}
  - {name: method, label: 核验方式, type: enum, choices: [人脸比对与活体检测, 短信核验, 数字证书, 银行卡核验, 联网核查, 柜面核验, 多重核验], class: C1, mask: none, required: true}
  - {name: result, label: 核验结果, type: enum, choices: [通过, 不通过, 异常], class: C2, mask: none, store: business, required: true}
  - {name: liveness, label: 活体检测结果, type: enum, choices: [通过, 不通过, 未检测], class: C2, mask: none, store: business, required: true}
  - {name: score, label: 得分, type: text, max: 16, class: C2, mask: none, store: business, required: false}
  - {name: threshold, label: 判定阈值, type: text, max: 16, class: C1, mask: none, required: false, required_when: method=人脸比对与活体检测}
  - {name: algorithm, label: 算法标识, type: text, max: 64, class: C1, mask: none, required: false, required_when: method=人脸比对与活体检测}
  - {name: algorithm_version, label: 算法版本, type: text, max: 32, class: C1, mask: none, required: false, required_when: method=人脸比对与活体检测}
  - {name: algorithm_vendor, label: 算法提供方, type: text, max: 64, class: C1, mask: none, required: false}
  - {name: channel, label: 渠道, type: enum, choices: [手机银行, 网上银行, 柜面, 其他], class: C1, mask: none, required: false}
  - {name: device_sm3, label: 设备标识的 SM3, type: text, max: 64, class: C2, mask: hidden, store: business, required: false}
  - {name: occurred_at, label: 核验时间, type: time, class: C2, mask: none, store: business, required: true}
