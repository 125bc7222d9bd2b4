# 存证类别：核验报告。一次核验的结论；不含任何客户信息。
kind: verification.report
label: 核验报告
basis: none
legal_ground: 人民法院在线诉讼规则第十六条、第十七条 (区块链存证的核验)
consent: none
late_after: 3600
retention_days: 3650
fields:
  - {name: evidence_no, label: 所核验的存证编号, type: text, max: 36, class: C1, mask: none, required: true}
  - {name: fingerprint, label: 存证指纹, type: text, max: 64, class: C1, mask: none, required: false}
  - {name: result, label: 结论, type: enum, choices: [有效, 无效, 不完整], class: C1, mask: none, required: true}
  - {name: failed_check, label: 未通过的检查, type: text, max: 4, class: C1, mask: none, required: false}
  - {name: proven_time, label: 证明的时间, type: text, max: 40, class: C1, mask: none, required: false}
  - {name: policy_version, label: 信任策略版本, type: text, max: 16, class: C1, mask: none, required: false}
  - {name: program_version, label: 核验程序版本, type: text, max: 40, class: C1, mask: none, required: false}
  - {name: occurred_at, label: 核验时间, type: time, class: C1, mask: none, required: true}
  - {name: file/1, label: 核验报告, type: file, class: C1, mask: hidden, required: false}
