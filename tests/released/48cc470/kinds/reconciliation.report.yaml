# 存证类别：比对核验报告。本行定期比对库、日志与各法院副本的结果；不含任何客户信息。
kind: reconciliation.report
label: 比对核验报告
basis: none
legal_ground: 网络数据安全管理条例第九条 (数据完整性的安全保障)
consent: none
late_after: 3600
retention_days: 3650
fields:
  - {name: extent, label: 范围, type: enum, choices: [全量, 抽样], class: C1, mask: none, required: true}
  - {name: occurred_at, label: 比对时间, type: time, class: C1, mask: none, required: true}
  - {name: verdict, label: 结论, type: enum, choices: [一致, 不一致, 没有与法院比对], class: C1, mask: none, required: false}
  - {name: records, label: 库中记录数, type: text, max: 20, class: C1, mask: none, required: true}
  - {name: originals, label: 重读的原件数, type: text, max: 20, class: C1, mask: none, required: false}
  - {name: erased, label: 依法销毁的记录数, type: text, max: 20, class: C1, mask: none, required: false}
  - {name: waiting, label: 等法院共签的记录数, type: text, max: 20, class: C1, mask: none, required: false}
  - {name: log_size, label: 日志条目数, type: text, max: 20, class: C1, mask: none, required: true}
  - {name: log_root, label: 日志的根, type: text, max: 64, class: C1, mask: none, required: true}
  - {name: witnesses, label: 法院副本数, type: text, max: 4, class: C1, mask: none, required: true}
  - {name: silent, label: 未应答的法院数, type: text, max: 4, class: C1, mask: none, required: true}
  - {name: mirror_entries, label: 比对的副本条目数, type: text, max: 20, class: C1, mask: none, required: true}
  - {name: differences, label: 差异数, type: text, max: 20, class: C1, mask: none, required: true}
  - {name: published_records, label: 近一日固证记录数, type: text, max: 20, class: C1, mask: none, required: true}
  - {name: published_p50_ms, label: 固证时延中位数（毫秒）, type: text, max: 20, class: C1, mask: none, required: true}
  - {name: published_p99_ms, label: 固证时延第 99 百分位（毫秒）, type: text, max: 20, class: C1, mask: none, required: true}
  - {name: published_max_ms, label: 固证时延最大值（毫秒）, type: text, max: 20, class: C1, mask: none, required: true}
