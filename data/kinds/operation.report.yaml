# 存证类别：运行报告。每日的指标与告警，以及演练、备份、退出、培训的结果；不含任何客户或贷款的信息。
kind: operation.report
label: 运行报告
basis: none
legal_ground: 网络数据安全管理条例第九条 (安全监测与备份)
consent: none
late_after: 3600
retention_days: 3650
fields:
  - {name: type, label: 类型, type: enum, choices: [日报, 演练, 备份, 退出, 培训, 月报], class: C1, mask: none, required: true}
  - {name: about, label: 所报告的日期或事项, type: text, max: 64, class: C1, mask: none, required: false}
  - {name: occurred_at, label: 报告时间, type: time, class: C1, mask: none, required: true}
  - {name: verdict, label: 结论, type: enum, choices: [正常, 有告警, 没有数据, 通过, 未通过, 见报告], class: C1, mask: none, required: true}
  - {name: file/1, label: 报告, type: file, class: C1, mask: hidden, required: false}
