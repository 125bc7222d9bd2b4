# 存证类别：诉讼请求。起诉金额的计算结果与请求，附计算口径与人工确认。
kind: case.claim
label: 诉讼请求
basis: contract
legal_ground: 个人信息保护法第十三条第一款第二项 (履行合同所必需：依约主张债权)；民事诉讼法第一百二十二条
consent: none
late_after: 3600
retention_days: 10950
common: true
fields:
  - {name: contract_no, label: 合同编号, type: text, max: 40, class: C2, mask: last6, store: business, required: true}
  - {name: claim_no, label: 案件草稿编号, type: text, max: 40, class: C1, mask: none, required: true}
  - {name: court, label: 受诉法院, type: text, max: 64, class: C1, mask: none, required: true}
  - {name: court_code, label: 法院代码, type: text, max: 16, class: C1, mask: none, required: false}
  - {name: cause, label: 案由, type: enum, choices: [金融借款合同纠纷], class: C1, mask: none, required: true}
  - {name: principal, label: 请求本金, type: money, class: C2, mask: hidden, store: business, required: true}
  - {name: interest, label: 请求利息, type: money, class: C2, mask: hidden, store: business, required: true}
  - {name: penalty, label: 请求罚息, type: money, class: C2, mask: hidden, store: business, required: true}
  - {name: compound, label: 请求复利, type: money, class: C2, mask: hidden, store: business, required: true}
  - {name: fees, label: 请求费用, type: money, class: C2, mask: hidden, store: business, required: false}
  - {name: as_of, label: 计算截止日, type: date, class: C2, mask: none, store: business, required: true}
  - {name: formula_version, label: 计算规则版本, type: text, max: 32, class: C1, mask: none, required: true}
  - {name: calc_sm3, label: 计算过程的 SM3, type: text, max: 64, class: C1, mask: none, required: false}
  - {name: requests, label: 诉讼请求, type: text, max: 2000, class: C2, mask: hidden, store: business, required: true}
  - {name: facts_sm3, label: 事实与理由文本的 SM3, type: text, max: 64, class: C1, mask: none, required: false}
  - {name: evidence_list, label: 证据清单, type: text, max: 4000, class: C1, mask: none, required: false}
  - {name: draft_sm3, label: 机器人草稿的 SM3, type: text, max: 64, class: C1, mask: none, required: false}
  - {name: confirmed_by, label: 确认人编号, type: text, max: 40, class: C1, mask: none, required: true}
  - {name: confirmed_at, label: 确认时间, type: time, class: C1, mask: none, required: false}
  - {name: occurred_at, label: 计算时间, type: time, class: C2, mask: none, store: business, required: true}
