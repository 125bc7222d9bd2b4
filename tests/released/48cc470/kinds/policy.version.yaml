# 存证类别：信任策略版本。密钥或成员变更前，新版策略先行存证；不含任何客户信息。
kind: policy.version
label: 信任策略版本
basis: none
legal_ground: 网络数据安全管理条例第九条 (数据完整性的安全保障)
consent: none
late_after: 3600
retention_days: 36500
fields:
  - {name: version, label: 策略版本, type: text, max: 16, class: C1, mask: none, required: true}
  - {name: policy_sm3, label: 策略文件的 SM3, type: text, max: 64, class: C1, mask: none, required: true}
  - {name: policy_sha256, label: 策略文件的 SHA-256, type: text, max: 64, class: C1, mask: none, required: false}
  - {name: from_size, label: 起用时的日志条目数, type: text, max: 20, class: C1, mask: none, required: true}
  - {name: reason, label: 上一版停用原因, type: enum, choices: [首版, 更换, 泄露], class: C1, mask: none, required: true}
  - {name: occurred_at, label: 制定时间, type: time, class: C1, mask: none, required: true}
