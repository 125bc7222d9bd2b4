# 批量文件 status_<日期>_<序号>.txt 的列与存证字段的对应；在 Excel、WPS 中写的，.xlsx 也收。
kind: loan.status
file: status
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
  状态: status
  当事人: {field: party.name, optional: true}
  发生时间: occurred_at
  证明文件: {field: file/1, optional: true}
