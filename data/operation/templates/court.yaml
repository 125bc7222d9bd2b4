# 法院受理平台 (guzheng court)。相对路径以本文件所在目录为准。
# 改动后：guzheng check-config 本文件，再重启。

# ==== 账本 ====
organisation: @name@
@if node
genesis: @node_genesis@
node_url: @node_urls@
submission_key: @node_key@
submitted: @node_submitted@
@else
genesis: genesis.json
mirror_url: http://127.0.0.1:@url_local@
log_url: @log_url@
submission_key: submission.pem
submitted: submitted
@end
clock_check: @clock-check@

# ==== 保存 ====
master_key: @master_key@
identity_master_key: @identity_master_key@
@if master_device
master_device: @master_device@
@end
@if packaged
socket: /run/guzheng/court.sock
#backup_folder: /mnt/guzheng-journal/court-backups
#journal_folder: /mnt/guzheng-journal/court
@else
socket: court.sock
@end

# ==== 收件 ====
listen_port: @platform_local@
base_url: @platform@
@if platform_tls
gateway_header: X-Guzheng-Filer
@end
receipt_key: receipt.pem
http_key: http.pem
@if seal
seal_key: seal.pem
@end
policies: policies
filers:@filers@
@if pages
pages_port: @pages_local@
pages_url: @pages@
@end

# ==== 办案系统 ====
@if case-system
case_system_url: @case-system@
@else
#case_system_url: http://127.0.0.1:8800
@end
@option case-system
case_system: case-system.json
case_system_key: case-system.key
@end
