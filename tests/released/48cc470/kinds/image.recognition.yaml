# 存证类别：图像识别。证件、执照、经营场所、合同与回单影像的识别结果。核身影像不在其中：只以 identity.check 存证其结果。
kind: image.recognition
label: 图像识别
basis: consent
legal_ground: 个人信息保护法第二十九条 (处理敏感个人信息须取得单独同意)
consent: sensitive_info
consent_purpose: 身份核验
late_after: 3600
retention_days: 10950
common: true
fields:
  - {name: contract_no, label: 合同编号, type: text, max: 40, class: C2, mask: last6, store: business, required: true}
  - {name: image_kind, label: 影像类型, type: enum, choices: [身份证正面, 身份证背面, 护照或通行证, 营业执照, 经营场所, 借款合同, 送达回执, 银行回单], class: C1, mask: none, required: true}
  - {name: subject.name, label: 信息主体名称, type: text, max: 96, class: C2, mask: name, required: true}
  - {name: subject.id_number, label: 信息主体证件号码, type: id_number, class: C2, mask: id, required: true}
  - {name: subject.credit_code, label: 信息主体统一社会信用代码, type: credit_code, class: C2, mask: id, required: false}
  - {name: read.name, label: 识别：姓名或名称, type: text, max: 96, class: C2, mask: name, required: false}
  - {name: read.id_number, label: 识别：证件号码, type: text, max: 32, class: C2, mask: id, required: false}
  - {name: read.credit_code, label: 识别：统一社会信用代码, type: text, max: 32, class: C2, mask: id, required: false}
  - {name: read.address, label: 识别：住所, type: text, max: 256, class: C2, mask: address, required: false}
  - {name: read.valid_until, label: 识别：有效期止, type: text, max: 16, class: C2, mask: hidden, required: false}
  - {name: confidence, label: 识别置信度, type: text, max: 8, class: C1, mask: none, required: false}
  - {name: corrected_by, label: 人工校正人编号, type: text, max: 40, class: C1, mask: none, required: false}
  - {name: result, label: 与登记信息比对结果, type: enum, choices: [通过, 不通过, 未比对], class: C2, mask: none, store: business, required: true}
  - {name: score, label: 比对得分, type: text, max: 16, class: C2, mask: none, store: business, required: false}
  - {name: threshold, label: 比对阈值, type: text, max: 16, class: C1, mask: none, required: false}
  - {name: algorithm, label: 算法标识, type: text, max: 64, class: C1, mask: none, required: true}
  - {name: algorithm_version, label: 算法版本, type: text, max: 32, class: C1, mask: none, required: true}
  - {name: algorithm_vendor, label: 算法提供方, type: text, max: 64, class: C1, mask: none, required: false}
  - {name: device_sm3, label: 采集设备标识的 SM3, type: text, max: 64, class: C2, mask: hidden, store: business, required: false}
  - {name: captured_at, label: 拍摄时间, type: time, class: C2, mask: none, store: business, required: false}
  - {name: occurred_at, label: 识别时间, type: time, class: C2, mask: none, store: business, required: true}
  - {name: file/1, label: 影像, type: file, class: C2, mask: hidden, required: true}
  - {name: read.fields, label: 识别：全部字段, type: text, max: 4000, class: C2, mask: hidden, required: false}
