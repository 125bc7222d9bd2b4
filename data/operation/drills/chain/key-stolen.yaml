# 联盟链上银行的提交密钥被盗用：其节点发现冒名的交易，各成员表决更换密钥。写法见 docs/ops/monitoring.md。
name: key-stolen
title: 提交密钥被盗
targets: {detect_s: 10, recover_s: 900}
steps:
  - load: {records_per_second: 10}
  - wait: 3
  - clock: 密钥被盗用
  - forge: bank
  - expect: {alarm: key_misused, within: detect_s, say: 告警：链上有并非本行发出的交易}
  - expect: {alarm: publish_stopped, within: detect_s, say: 告警：已暂停存证}
  - expect: {records: accepted, within: recover_s, say: 新记录照常受理}
  - stop: [bank]
  - rotate: bank
  - start: [bank]
  - expect: {succeeds: import --by 演练 --unnoted, within: recover_s, say: 接续被占用的编号}
  - run: {command: "restore --old-is-off {bank} --by 演练"}
  - expect: {records: published, within: recover_s, say: 新记录在新密钥下固证}
  - expect: {thief: refused, within: recover_s, say: 被盗的密钥不再被接受}
  # 此前的备份中为旧密钥。
  - run: {command: backup --to backups}
  - check: [no_record_lost, receipts_kept, certificates_verify, chain_agrees]
