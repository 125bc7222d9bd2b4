# 存证类别：判项与执行。由人照文书登记，或采用法院确认的判项：判决、调解书的主文，法院划来的执行款，财产线索。
# 登记错了另记一条，用 about 指明原来那一条；原记录不变。
kind: case.judgment
label: 判项与执行
basis: contract
legal_ground: 个人信息保护法第十三条第一款第二项 (履行合同所必需：依约主张债权)
consent: none
late_after: 604800
retention_days: 10950
common: true
fields:
  - {name: contract_no, label: 合同编号, type: text, max: 40, class: C2, mask: last6, store: business, required: true}
  - {name: event, label: 事项代码, type: text, max: 32, class: C1, mask: none, required: true}
  - {name: title, label: 事项, type: text, max: 64, class: C1, mask: none, required: true}
  - {name: suit, label: 诉讼编号, type: text, max: 64, class: C1, mask: none, required: true}
  - {name: paper, label: 文书, type: enum, choices: [民事判决书, 民事调解书], class: C1, mask: none, required: false}
  - {name: instance, label: 审级, type: enum, choices: [一审, 二审], class: C1, mask: none, required: false}
  - {name: principal, label: 本金, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: interest, label: 利息, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: penalty, label: 罚息, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: compound, label: 复利, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: costs, label: 律师费等费用, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: fee, label: 被告付的诉讼费, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: counted_until, label: 利息算到, type: date, not_before: 1990-01-01, class: C2, mask: none, store: business, required: false}
  - {name: deducted_until, label: 还款扣到, type: date, not_before: 1990-01-01, class: C2, mask: none, store: business, required: false}
  - {name: runs, label: 此后的利息, type: text, max: 32, class: C1, mask: none, required: false}
  - {name: rate, label: 本金的年利率, type: text, max: 16, class: C2, mask: none, store: business, required: false}
  - {name: compound_rate, label: 复利的年利率, type: text, max: 16, class: C2, mask: none, store: business, required: false}
  - {name: day_base, label: 一年的天数, type: text, max: 3, class: C1, mask: none, required: false}
  - {name: days, label: 履行天数, type: text, max: 4, class: C1, mask: none, required: false}
  - {name: instalments, label: 分期, type: text, max: 6000, class: C2, mask: hidden, store: business, required: false}
  - {name: on_default, label: 一期不付, type: text, max: 32, class: C1, mask: none, required: false}
  - {name: delay, label: 加倍利息, type: text, max: 32, class: C1, mask: none, required: false}
  - {name: liable, label: 各被告的责任, type: text, max: 8000, class: C2, mask: hidden, required: false}
  - {name: other, label: 其他判项, type: text, max: 2000, class: C2, mask: hidden, required: false}
  - {name: grounds, label: 没有支持的理由, type: text, max: 500, class: C2, mask: hidden, required: false}
  - {name: day, label: 裁判日或到账日, type: date, not_before: 1990-01-01, class: C2, mask: none, store: business, required: false}
  - {name: amount, label: 到账金额, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: way, label: 什么钱, type: text, max: 32, class: C1, mask: none, required: false}
  - {name: voucher_no, label: 核心交易流水号, type: text, max: 40, class: C2, mask: last6, store: business, required: false}
  - {name: party.name, label: 当事人, type: text, max: 96, class: C2, mask: name, required: false}
  - {name: lead, label: 财产线索, type: text, max: 500, class: C2, mask: hidden, required: false}
  - {name: about, label: 所更正、撤销或说明的证据编号, type: text, max: 64, class: C1, mask: none, required: false}
  - {name: reason, label: 理由, type: text, max: 500, class: C2, mask: hidden, required: false}
  - {name: proof, label: 有无凭据, type: enum, choices: [有], class: C1, mask: none, required: false}
  - {name: occurred_at, label: 登记时间, type: time, class: C2, mask: none, store: business, required: true}
  - {name: damages, label: 违约金, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: rate_text, label: 文书写明的利率, type: text, max: 48, class: C2, mask: none, store: business, required: false}
  - {name: runs_until, label: 后续利息计至, type: text, max: 32, class: C1, mask: none, required: false}
  - {name: runs_until_day, label: 后续利息的指定截止日, type: date, not_before: 1990-01-01, class: C2, mask: none, store: business, required: false}
  - {name: bases, label: 分段计息的本金, type: text, max: 4000, class: C2, mask: hidden, store: business, required: false}
  - {name: late_sum, label: 逾期违约金, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: late_rate, label: 逾期利率, type: text, max: 48, class: C2, mask: none, store: business, required: false}
  - {name: late_from, label: 逾期利息起算日, type: date, not_before: 1990-01-01, class: C2, mask: none, store: business, required: false}
  - {name: seized_on, label: 划拨或成交裁定日, type: date, not_before: 1990-01-01, class: C2, mask: none, store: business, required: false}
  - {name: accrues, label: 各笔继续计息的基数和利率, type: text, max: 6000, class: C2, mask: hidden, store: business, required: false}
  - {name: own_fee, label: 本行负担的诉讼费, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: outlays, label: 执行中垫付的费用, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: fee_outlays, label: 被告付的公告费、鉴定费等, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: fee_acceptance, label: 文书所列的受理费, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: fee_freeze, label: 文书所列的保全费, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: fee_appeal, label: 文书所列的本行上诉费, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: operative, label: 法院判项数据的哈希值, type: text, max: 64, class: C1, mask: none, required: false}
  - {name: priorities, label: 各担保物的优先受偿权, type: text, max: 6000, class: C1, mask: none, required: false}
  - {name: recourse, label: 实现担保的顺序, type: text, max: 32, class: C1, mask: none, required: false}
  - {name: further_orders, label: 另有判项, type: text, max: 2000, class: C2, mask: hidden, required: false}
  - {name: delay_interest, label: 核定的加倍利息, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: base, label: 核定的计息本金, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: credited, label: 抵作分期款的金额, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: stops, label: 所处理的待核定事项, type: text, max: 8000, class: C2, mask: hidden, store: business, required: false}
  - {name: not_due, label: 未到期本金, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: not_due_asked, label: 登记时有无未到期本金一栏, type: enum, choices: [有], class: C1, mask: none, required: false}
  - {name: effect_asked, label: 登记时有无核对对欠款的影响, type: enum, choices: [有], class: C1, mask: none, required: false}
  - {name: transfer, label: 所核对的执行款的证据编号, type: text, max: 64, class: C1, mask: none, required: false}
  - {name: after_instalments, label: 执行和解付清后, type: text, max: 32, class: C1, mask: none, required: false}
  - {name: periods, label: 计息分段, type: text, max: 8000, class: C2, mask: hidden, store: business, required: false}
  - {name: claim_counted_until, label: 诉讼请求已计入还款的截止日, type: date, not_before: 1990-01-01, class: C2, mask: none, store: business, required: false}
  - {name: calculated_interest, label: 按合同计算的利息, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: calculated_penalty, label: 按合同计算的罚息, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: calculated_compound, label: 按合同计算的复利, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: fee_bearers, label: 诉讼费的负担人, type: text, max: 32, class: C1, mask: none, required: false}
  - {name: limit_use, label: 相同的最高额, type: text, max: 32, class: C1, mask: none, required: false}
  - {name: check, label: 与文书核对的结果, type: text, max: 24000, class: C2, mask: hidden, required: false}
  - {name: papers_seen, label: 核对时所见的文书, type: text, max: 8000, class: C1, mask: none, required: false}
  - {name: statement, label: 有无按请求或和解方案填入, type: enum, choices: [有], class: C1, mask: none, required: false}
  - {name: paper_reason, label: 采用该文书的理由, type: text, max: 500, class: C2, mask: hidden, required: false}
  - {name: beside_orders, label: 台账余额仅供与判项核对, type: enum, choices: [是], class: C1, mask: none, required: false}
  - {name: deducted, label: 判项另已扣除的还款, type: text, max: 6000, class: C2, mask: hidden, store: business, required: false}
  - {name: placements, label: 各笔还款是否已扣除, type: text, max: 24000, class: C2, mask: hidden, required: false}
  - {name: source, label: 款项来源的标识, type: text, max: 64, class: C1, mask: none, required: false}
  - {name: source_thing, label: 款项所出财产的标识, type: text, max: 64, class: C1, mask: none, required: false}
  - {name: one_limit, label: 担保物的价款是否计入保证限额, type: text, max: 16, class: C1, mask: none, required: false}
  - {name: payment_order, label: 文书写明的抵充顺序, type: text, max: 32, class: C1, mask: none, required: false}
  - {name: file/1, label: 凭据, type: file, class: C2, mask: hidden, required: false}
