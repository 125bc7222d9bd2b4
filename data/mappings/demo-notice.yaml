# 批量文件 notice_<日期>_<序号>.txt 的列与存证字段的对应；在 Excel、WPS 中改过的，.xlsx 也收。
kind: loan.notice
file: notice
source: demo
charset: gb18030
spreadsheet: true
event_number: 事件编号
matter: contract_no
constants:
  source_system: 贷后管理系统
  gen_mechanism: 自动
columns:
  合同编号: contract_no
  借据编号: note_no
  通知编号: notice_no
  通知类型: notice_kind
  发送方式: channel
  接收号码或地址: target
  通知内容的 SM3: content_sm3
  文本模板编号: template_id
  通知所载金额: amount
  履行期限: deadline
  送达结果: delivery
  送达时间: delivered_at
  回执来源: delivery_source
  通话录音的 SM3: recording_sm3
  逾期起日: overdue_since
  逾期天数: overdue_days
  发出时间: occurred_at
  通知文件: file/1
  送达回执: file/2
  收件人: {field: party.name, optional: true}
