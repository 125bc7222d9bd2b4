# 批量文件 party_<日期>_<序号>.txt 的列与存证字段的对应；在 Excel、WPS 中改过的，.xlsx 也收。
kind: loan.party
file: party
source: demo
charset: gb18030
spreadsheet: true
event_number: 事件编号
matter: contract_no
constants:
  source_system: 信贷核心系统
  gen_mechanism: 自动
columns:
  合同编号: contract_no
  当事人类型: role
  姓名或名称: name
  证件类型: id_type
  证件号码: id_number
  统一社会信用代码: credit_code
  法定代表人或经营者: person.name
  经营实体名称: enterprise.name
  性别: sex
  出生日期: birth_date
  民族: people
  手机号: phone
  住所: address
  送达地址: service_address
  同意电子送达: e_service
  电子送达邮箱: email
  采集时间: occurred_at
  证件影像: file/1
  送达地址确认书: file/2
  保证方式: {field: guarantee.mode, optional: true}
  保证期间月数: {field: guarantee.months, optional: true}
  保证期间分期计算: {field: guarantee.each, optional: true}
  最高债权额: {field: guarantee.max, optional: true}
  保证合同名称: {field: guarantee.title, optional: true}
  保证合同签订日: {field: guarantee.signed_on, optional: true}
