# 法院的共签进程 (guzheng witness)。相对路径以本文件所在目录为准。
# 改动后：guzheng check-config 本文件，再重启。

organisation: @name@
genesis: genesis.json
log_url: @log_url@
listen_port: @url_local@
witness_key: witness.pem
folder: mirror
@if platform
submitted: ../court/submitted
@end
clock_check: @clock-check@
