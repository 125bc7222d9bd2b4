# 复制为 inventory.yml 后填写，各项的说明见运维手册《生产部署》。示例中的机构和地址均为虚构。
# 银行，主备部署。
all:
  children:
    node: {hosts: {10.1.0.2: }}
    apps: {hosts: {10.1.0.11: , 10.1.0.12: }}
    databases: {hosts: {10.1.0.13: , 10.1.0.14: , 10.1.0.15: }}
    journal: {hosts: {10.1.0.16: }}
    balancer: {hosts: {10.1.0.17: }}
  vars:
    guzheng_role: bank
    guzheng_name: xcrcb.yt
    guzheng_pages: https://suits.bank.example
    guzheng_public: https://m.bank.example
    guzheng_calls: https://calls.bank.example
    guzheng_platform: https://filing.court.example
    guzheng_object_store: https://s3.bank.example/evidence
    guzheng_storage:
      shared: nas1.bank.example:/guzheng-shared
      batches: nas1.bank.example:/guzheng-batches
      identity: nas2.bank.example:/guzheng-identity
      journal: nas3.bank.example:/guzheng-journal
    guzheng_node_settings: {tunnel: none}  # 成员之间的链路都在国密隧道内之后，改为 gm
    guzheng_settings: {}
    # guzheng_prometheus: 10.0.0.9
    # guzheng_log_server: logs.bank.example
    # guzheng_device: /etc/guzheng/device.yaml
