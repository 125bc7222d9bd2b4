# 银行进程 (guzheng bank)。相对路径以本文件所在目录为准。改动后：guzheng check-config 本文件，再重启。

# ==== 账本 ====
organisation: @name@
listen_port: @url_local@
@if node
genesis: @node_genesis@
node_url: @node_urls@
submission_key: @node_key@
receipt_key: @node_receipt_key@
submitted: @node_submitted@
@else
genesis: genesis.json
log_key: log.pem
submission_key: submission.pem
receipt_key: receipt.pem
submitted: submitted
@end
clock_check: @clock-check@

# ==== 保存 ====
folder: .
database: bank.sqlite
vault_folder: vault
identity_database: identity.sqlite
identity_folder: identity
master_key: @master_key@
identity_master_key: @identity_master_key@
@if master_device
master_device: @master_device@
@end
@if packaged
socket: /run/guzheng/bank.sock
@if recovery_keys
@else
#backup_folder: /mnt/guzheng-journal/bank-backups
@end
#journal_folder: /mnt/guzheng-journal/bank
@else
socket: bank.sock
@end
@if recovery_keys
backup_folder: @backup_folder@
backup_keys: @recovery_keys@
keeper_keys: @recovery_keys@
keeper_file_with_backups: true
@end

# ==== 受理 ====
kinds: kinds
mappings: mappings
signature_roots: roots
@if packaged
inbox: /srv/guzheng/in
inbox_done: /srv/guzheng/done
@else
inbox: in
inbox_done: done
@end
@if push
api_port: @push_local@
@end
@if calls
calls_port: @calls_local@
calls_url: @calls@
@end
@if calls_loopback
calls_gateway_header: ""
@end

# ==== 运行 ====
daily_report: true

# ==== 诉讼 ====
suits: suits.json
@if pages
pages_port: @pages_local@
pages_url: @pages@
@end
@if stand_ins
stand_ins: [@stand_ins@]
@end
@if customers
customer_port: @customers_local@
customer_url: @customers@
@end
@if platform_key
@if platform_tls
court_url: http://127.0.0.1:@platform_local@
@else
court_url: @platform@
@end
court_base: @platform@
court_key: http.pem
court_http_keys:
  - @platform_key@
@end
