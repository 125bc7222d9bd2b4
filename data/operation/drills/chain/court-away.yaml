# 联盟链上任何一家失联，包括银行自己的节点，固证都不中断；两家失联时，记录等待。写法见 docs/ops/monitoring.md。
name: court-away
title: 成员失联
targets: {detect_s: 10, recover_s: 900}
steps:
  - load: {records_per_second: 10}
  - wait: 2
  - clock: 银行的节点停机
  - kill: [bank-node]
  - expect: {alarm: court_away, subject: bank.drill, within: detect_s, say: 告警：银行的节点无响应}
  - expect: {records: published, within: recover_s, say: 银行改用法院的节点，新记录照常固证}
  - clock: 一家法院也挂起
  - hang: [court-1]
  - expect: {alarm: quorum_lost, within: detect_s, say: 告警：可共签的成员不足}
  - expect: {records: accepted, within: recover_s, say: 新记录照常受理}
  - load: {records_per_second: 1}
  - clock: 银行的节点恢复
  - start: [bank-node]
  - expect: {records: published, within: recover_s, say: 三家在线，新记录重新固证}
  - clock: 法院恢复
  - start: [court-1]
  - expect: {level: [court-1], within: recover_s, say: 该法院补齐区块并共签}
  # 告警在原因消除 60 秒后结束。
  - expect: {ended: court_away, within: recover_s, say: 告警自行结束}
  - check: [no_record_lost, receipts_kept, certificates_verify, chain_agrees]
