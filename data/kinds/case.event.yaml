# 存证类别：期限事项。没有接口告知、由人登记的事：窗口立案、法院寄来的文书、债务人的承诺，以及放弃一项权利和它的复核。
# 登记错了另记一条，用 about 指明原来那一条；原记录不变。
kind: case.event
label: 期限事项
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
  - {name: suit, label: 诉讼编号, type: text, max: 64, class: C1, mask: none, required: false}
  - {name: court, label: 法院, type: text, max: 64, class: C1, mask: none, required: false}
  - {name: case_no, label: 案号, type: text, max: 64, class: C2, mask: none, store: business, required: false}
  - {name: party, label: 当事人的证件号码或代码, type: text, max: 64, class: C2, mask: hidden, required: false}
  - {name: party.name, label: 当事人, type: text, max: 96, class: C2, mask: name, required: false}
  - {name: parties, label: 各被告的证件号码或代码, type: text, max: 4000, class: C2, mask: hidden, required: false}
  - {name: note_no, label: 借据编号, type: text, max: 64, class: C2, mask: last6, store: business, required: false}
  - {name: notes, label: 起诉的借据, type: text, max: 4000, class: C2, mask: hidden, store: business, required: false}
  - {name: thing, label: 财产, type: text, max: 64, class: C2, mask: hidden, required: false}
  - {name: things, label: 一并主张的担保物, type: text, max: 4000, class: C2, mask: hidden, required: false}
  - {name: thing_kind, label: 财产种类, type: enum, choices: [存款, 动产, 不动产或其他], class: C1, mask: none, required: false}
  - {name: until, label: 到哪一天, type: date, not_before: 1990-01-01, class: C2, mask: none, store: business, required: false}
  - {name: hour, label: 开庭时刻, type: text, max: 5, class: C1, mask: none, required: false}
  - {name: way, label: 适用程序, type: enum, choices: [普通程序, 简易程序, 小额诉讼], class: C1, mask: none, required: false}
  - {name: days, label: 履行天数, type: text, max: 4, class: C1, mask: none, required: false}
  - {name: how, label: 执行结果, type: enum, choices: [执行完毕, 没有财产而终结, 撤回申请, 终结执行], class: C2, mask: none, store: business, required: false}
  - {name: right, label: 期限代码, type: text, max: 32, class: C1, mask: none, required: false}
  - {name: about, label: 所更正、撤销或复核的证据编号, type: text, max: 64, class: C1, mask: none, required: false}
  - {name: reason, label: 说明或理由, type: text, max: 500, class: C2, mask: hidden, required: false}
  - {name: proof, label: 有无凭据, type: enum, choices: [有], class: C1, mask: none, required: false}
  - {name: buyer, label: 受让人, type: text, max: 64, class: C2, mask: name, required: false}
  - {name: fee_asked, label: 登记缴费时法院通知的诉讼费, type: money, class: C2, mask: none, store: business, required: false}
  - {name: fee_extra, label: 重复或多缴的诉讼费, type: money, class: C2, mask: none, store: business, required: false}
  - {name: difference, label: 复核确认的执行款差额, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: court_days, label: 复核时法院登记的日期和天数, type: text, max: 32, class: C2, mask: none, required: false}
  - {name: occurred_at, label: 发生日, type: time, class: C2, mask: none, store: business, required: true}
  - {name: measure, label: 执行措施, type: text, max: 16, class: C2, mask: none, store: business, required: false}
  - {name: result, label: 二审结果, type: text, max: 16, class: C2, mask: none, store: business, required: false}
  - {name: effect_asked, label: 登记时有无核对对欠款的影响, type: enum, choices: [有], class: C1, mask: none, required: false}
  - {name: stay_reason, label: 中止原因, type: text, max: 32, class: C2, mask: none, store: business, required: false}
  - {name: fee_kind, label: 费用种类, type: text, max: 16, class: C1, mask: none, required: false}
  - {name: fee_sum, label: 缴费或退费的金额, type: money, class: C2, mask: none, store: business, required: false}
  - {name: fee_rest, label: 是否退清, type: text, max: 16, class: C1, mask: none, required: false}
  - {name: fee_refund_of, label: 退还的费用, type: text, max: 16, class: C1, mask: none, required: false}
  - {name: served_by, label: 送达方式, type: text, max: 16, class: C1, mask: none, required: false}
  - {name: paper_says, label: 从凭据读出的二审结果的代码, type: text, max: 16, class: C2, mask: none, store: business, required: false}
  - {name: result_reason, label: 结果与文书不同的理由, type: text, max: 64, class: C2, mask: hidden, required: false}
  - {name: paper_reason, label: 采用该文书的理由, type: text, max: 64, class: C2, mask: hidden, required: false}
  - {name: books.note_no, label: 账面余额的借据编号, type: text, max: 64, class: C2, mask: last6, store: business, required: false}
  - {name: books.principal, label: 账面本金余额, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: books.interest, label: 账面欠息, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: books.penalty, label: 账面罚息, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: books.compound, label: 账面复利, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: books.overdue, label: 账面逾期本金, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: books.overdue_since, label: 账面首次逾期日, type: date, not_before: 1990-01-01, class: C2, mask: none, store: business, required: false}
  - {name: books.complete, label: 账面欠息是否完整, type: enum, choices: [是, 否], class: C2, mask: none, store: business, required: false}
  - {name: payment_code, label: 缴款码, type: text, max: 64, class: C2, mask: last6, store: business, required: false}
  - {name: number_reason, label: 案号无误的理由, type: text, max: 64, class: C2, mask: hidden, required: false}
  - {name: fee_reason, label: 另行缴费或确认无误的理由, type: text, max: 64, class: C2, mask: hidden, required: false}
  - {name: thing_value, label: 财产价值, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: auction_outcome, label: 拍卖结果, type: text, max: 16, class: C2, mask: none, store: business, required: false}
  - {name: same_thing, label: 同一财产, type: text, max: 64, class: C2, mask: hidden, required: false}
  - {name: room, label: 法庭, type: text, max: 64, class: C1, mask: none, required: false}
  - {name: thing_owner, label: 财产所有人, type: text, max: 500, class: C2, mask: name, required: false}
  - {name: freeze_rank, label: 查封顺位, type: text, max: 16, class: C1, mask: none, required: false}
  - {name: extent, label: 处置范围, type: text, max: 16, class: C1, mask: none, required: false}
  - {name: term_reason, label: 期限超过法定上限的理由, type: text, max: 64, class: C2, mask: hidden, required: false}
  - {name: thing_id, label: 财产标识, type: text, max: 64, class: C1, mask: none, required: false}
  - {name: freeze_id, label: 各次查封的标识, type: text, max: 4000, class: C1, mask: none, required: false}
  - {name: measure_id, label: 措施标识, type: text, max: 64, class: C1, mask: none, required: false}
  - {name: same_id, label: 另一财产的标识, type: text, max: 64, class: C1, mask: none, required: false}
  - {name: file/1, label: 凭据, type: file, class: C2, mask: hidden, required: false}
