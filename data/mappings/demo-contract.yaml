# 批量文件 contract_<日期>_<序号>.txt (或 loan.contract_…) 的列与存证字段的对应。
kind: loan.contract
file: contract
source: demo
charset: gb18030
event_number: 事件编号     # 必为第一列，全行唯一且永不重用
matter: contract_no       # 同一值的记录属于同一笔贷款
constants:
  source_system: 信贷核心系统
  gen_mechanism: 自动
columns:
  合同编号: contract_no
  客户类型: borrower.kind
  借款人名称: borrower.name
  证件类型: borrower.id_type
  证件号码: borrower.id_number
  统一社会信用代码: borrower.credit_code
  手机号: borrower.phone
  合同金额: amount
  年利率: rate
  起始日: term.start
  到期日: term.end
  还款方式: repayment_method
  签署时间: occurred_at
  合同文件: file/1
  产品: product
  借款用途: purpose
  罚息年利率: penalty_rate
  计息年天数: day_base
  复利: compound_rule
  保证人: guarantor.name
  担保概况: guarantee
  贷款人: lender
  经办支行: sub_branch
  渠道: channel
  签署方式: method
  文本模板编号: template_id
  文本模板版本: template_version
  提前到期条款: clause.acceleration
  费用承担条款: clause.costs
  送达地址条款: clause.service
  管辖条款: clause.jurisdiction
  利率类型: {field: rate_type, optional: true}
  节假日顺延: {field: rest_days, optional: true}
  宽限期天数: {field: grace_days, optional: true}
  还款顺序: {field: allocation, optional: true}
