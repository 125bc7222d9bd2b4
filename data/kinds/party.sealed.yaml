# 存证类别：客户留存的证据。文件在客户的手机上加密，只有法院能解密。
kind: party.sealed
label: 客户留存的证据
basis: contract
legal_ground: 个人信息保护法第十三条第一款第二项 (订立、履行合同所必需)
consent: none
late_after: 3600
retention_days: 10950
fields:
  - {name: contract_no, label: 合同编号, type: text, max: 40, class: C2, mask: last6, store: business, required: true}
  - {name: holder.id_number, label: 留存人证件号码, type: text, max: 40, class: C2, mask: hidden, required: true}
  - {name: holder.credit_code, label: 留存人统一社会信用代码, type: text, max: 40, class: C2, mask: hidden, required: false}
  - {name: number, label: 留存序号, type: text, max: 4, class: C1, mask: none, required: true}
  - {name: title, label: 名称, type: text, max: 60, class: C2, mask: hidden, required: false}
  - {name: occurred_at, label: 留存时间, type: time, class: C1, mask: none, required: true}
  - {name: file/1, label: 加密文件, type: file, class: C2, mask: hidden, required: true}
