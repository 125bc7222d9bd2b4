# 存证类别：起诉用影像。为起诉而识别的证件、执照、合同与回单影像：当事人的授权已经到期或撤回时用它，其余用 image.recognition。
kind: case.scan
label: 起诉用影像
basis: contract
legal_ground: 个人信息保护法第十三条第一款第二项 (履行合同所必需：依约主张债权)；民事诉讼法第一百二十二条
consent: none
late_after: 86400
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
  - {name: algorithm, label: 算法标识, type: text, max: 64, class: C1, mask: none, required: true}
  - {name: algorithm_version, label: 算法版本, type: text, max: 32, class: C1, mask: none, required: true}
  - {name: occurred_at, label: 识别时间, type: time, class: C2, mask: none, store: business, required: true}
  - {name: file/1, label: 影像, type: file, class: C2, mask: hidden, required: true}
  - {name: read.fields, label: 识别：全部字段, type: text, max: 8000, class: C2, mask: hidden, required: false}
  - {name: reason, label: 更正原因, type: text, max: 200, class: C2, mask: hidden, required: false}
