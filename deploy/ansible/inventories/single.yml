# 复制为 inventory.yml 后填写，各项的说明见运维手册《生产部署》。示例中的机构和地址均为虚构。
# 银行，单机部署。受理平台的单机部署使用同样的 children，vars 见 court.yml。
all:
  children:
    node: {hosts: {10.1.0.2: }}
    apps: {children: {node: }}
  vars:
    guzheng_role: bank
    guzheng_name: xcrcb.yt
    guzheng_pages: https://suits.bank.example
    guzheng_public: https://m.bank.example
    guzheng_calls: https://calls.bank.example
    guzheng_platform: https://filing.court.example
    guzheng_storage:
      identity: /dev/vdb1  # 须事先格式化，如 mkfs.ext4；剧本不格式化磁盘
      journal: nas3.bank.example:/guzheng-journal
    guzheng_node_settings: {tunnel: none}  # 成员之间的链路都在国密隧道内之后，改为 gm
    guzheng_settings: {}
    # guzheng_prometheus: 10.0.0.9
    # guzheng_log_server: logs.bank.example
    # guzheng_device: /etc/guzheng/device.yaml
