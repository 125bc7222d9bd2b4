# 存证类别：操作日志摘要。操作日志的条数和末条的哈希值；不含任何人员或客户信息。
kind: audit.head
label: 操作日志摘要
basis: none
legal_ground: 网络数据安全管理条例第九条 (数据完整性的安全保障)
consent: none
late_after: 3600
retention_days: 3650
fields:
  - {name: count, label: 日志条数, type: text, max: 20, class: C1, mask: none, required: true}
  - {name: head, label: 末条哈希值, type: text, max: 64, class: C1, mask: none, required: true}
  - {name: occurred_at, label: 生成时间, type: time, class: C1, mask: none, required: true}
