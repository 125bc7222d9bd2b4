# 批量文件 repayment_<日期>_<序号>.txt 的列与存证字段的对应；在 Excel、WPS 中改过的，.xlsx 也收。
kind: loan.repayment
file: repayment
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
  借据编号: note_no
  还款时间: occurred_at
  还本金额: principal
  还息金额: interest
  罚息金额: penalty
  余额: balance
  复利金额: compound
  还款渠道: channel
  付款账号: payer.account
  核心交易流水号: transaction_no
  所冲正的流水号: {field: reverses, optional: true}
  还款人: {field: party.name, optional: true}
  欠息余额: {field: balance.interest, optional: true}
  罚息余额: {field: balance.penalty, optional: true}
  复利余额: {field: balance.compound, optional: true}
  余额截止日: {field: balance.as_of, optional: true}
  逾期起日: {field: overdue_since, optional: true}
