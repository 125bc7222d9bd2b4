# 银行的提交密钥被盗用：账本在各方认可的最后一个检查点上，换用新密钥接续。写法见 docs/ops/monitoring.md。
name: key-stolen
title: 提交密钥被盗
targets: {detect_s: 10, recover_s: 900}
steps:
  - load: {records_per_second: 10}
  - wait: 3
  - clock: 密钥被盗用
  - forge: bank
  - expect: {alarm: chain_conflict, within: detect_s, say: 告警：同一编号存在两份不同的交易}
  - expect: {alarm: publish_stopped, within: detect_s, say: 告警：已暂停存证}
  - expect: {records: accepted, within: recover_s, say: 新记录照常受理}
  - wait: 2
  - stop: [bank]
  - run: {command: "ledger heads --json --genesis {bank}/genesis.json {bank}/log", save: heads}
  - run: {command: "ledger new-keys --config {bank}/config.yaml", save: new_keys}
  - run:
      command: >-
        init-chain --continues {bank}/log --genesis {bank}/genesis.json --at {heads[size]}
        --new-keys new_keys.txt --folder shared-2
  - run: {command: "ledger adopt shared-2 --config {bank}/config.yaml --by 演练 --take-over"}
  - stop: [court-1, court-2, court-3]
  - run: {command: "ledger adopt shared-2 --config {court-1}/config.yaml --by 演练"}
  - run: {command: "ledger adopt shared-2 --config {court-2}/config.yaml --by 演练"}
  - run: {command: "ledger adopt shared-2 --config {court-3}/config.yaml --by 演练"}
  - start: [court-1, court-2, court-3, bank]
  - expect: {records: published, within: recover_s, say: 新记录在新密钥下固证}
  - expect: {level: [court-1, court-2, court-3], within: recover_s, say: 三家法院都在新账本上共签}
  - expect: {thief: refused, within: recover_s, say: 被盗的密钥不再被接受}
  - run: {command: alarm note chain_conflict --by 演练 --text 已更换密钥}
  # 此前的备份中为旧密钥。
  - run: {command: backup --to backups}
  - check: [no_record_lost, receipts_kept, certificates_verify, chain_agrees]
