# 批量文件 rate_<日期>_<序号>.txt 的列与存证字段的对应；在 Excel、WPS 中写的，.xlsx 也收。
kind: loan.rate
file: rate
source: demo
charset: gb18030
spreadsheet: true
event_number: 事件编号
matter: contract_no
constants:
  source_system: 信贷核心系统
columns:
  合同编号: contract_no
  借据编号: {field: note_no, optional: true}
  年利率: rate
  生效日: from
  调整时间: occurred_at
