# 存证类别：贷款材料。随贷款导入的扫描件，每个文件一条；同名的文件以最新的一条为准。
kind: loan.paper
label: 贷款材料
basis: contract
legal_ground: 个人信息保护法第十三条第一款第二项 (履行合同所必需：依约主张债权)
consent: none
late_after: 3600
retention_days: 10950
common: true
fields:
  - {name: contract_no, label: 合同编号, type: text, max: 40, class: C2, mask: last6, store: business, required: true}
  - {name: paper, label: 材料种类, type: enum, choices: [借款合同, 借据, 身份证件, 保证合同, 抵押或质押材料, 不使用, 还款明细, 其他材料], class: C1, mask: none, required: true}
  - {name: subject.number, label: 所涉当事人的证件号码或代码, type: text, max: 64, class: C2, mask: hidden, required: false}
  - {name: upload_name, label: 上传时的文件名, type: text, max: 400, class: C2, mask: hidden, required: false}
  - {name: known_by, label: 材料种类的依据, type: enum, choices: [文件名, 人工核对], class: C1, mask: none, required: false}
  - {name: file_sm3, label: 文件的 SM3, type: text, max: 64, class: C1, mask: none, required: false}
  - {name: occurred_at, label: 形成时间, type: time, class: C2, mask: none, store: business, required: false}
  - {name: occurred_on, label: 形成日期, type: date, not_before: 1990-01-01, class: C2, mask: none, store: business, required: false}   # 来源只有日期时，代替 occurred_at
  - {name: file/1, label: 扫描件, type: file, class: C2, mask: hidden, required: true}
  - {name: signature.result, label: 电子签名核验结果, type: enum, choices: [未签名, 有效, 有效但证书未被信任, 无效, 不支持, 有效但其后被改动], class: C1, mask: none, required: false, derived: true}
  - {name: signature.signer, label: 签名人, type: text, max: 200, class: C2, mask: name, required: false, derived: true}
  - {name: signature.time, label: 签名时间, type: text, max: 64, class: C2, mask: none, store: business, required: false, derived: true}
  - {name: signature.algorithm, label: 签名算法, type: text, max: 64, class: C1, mask: none, required: false, derived: true}
  - {name: signature.detail, label: 签名核验说明, type: text, max: 400, class: C1, mask: none, required: false, derived: true}
