# 复制为 inventory.yml 后填写，各项的说明见运维手册《生产部署》。示例中的机构和地址均为虚构。
# 设有受理平台的法院，主备部署。
all:
  children:
    node: {hosts: {10.1.0.3: }}
    apps: {hosts: {10.1.0.21: , 10.1.0.22: }}
    databases: {hosts: {10.1.0.23: , 10.1.0.24: , 10.1.0.25: }}
    journal: {hosts: {10.1.0.26: }}
    balancer: {hosts: {10.1.0.27: }}
  vars:
    guzheng_role: court
    guzheng_name: court.sd
    guzheng_pages: https://desk.court.example
    guzheng_public: https://ssfw.court.example
    guzheng_platform: https://filing.court.example
    guzheng_courts: {鲁9902: 云汀市青棠区人民法院, 鲁9921: 澜屿县人民法院}
    guzheng_case_system: http://10.1.0.9:8800
    guzheng_object_store: https://s3.court.example/evidence
    guzheng_storage:
      shared: nas1.court.example:/guzheng-shared
      identity: nas2.court.example:/guzheng-identity
      journal: nas3.court.example:/guzheng-journal
    guzheng_node_settings: {tunnel: none}  # 成员之间的链路都在国密隧道内之后，改为 gm
    guzheng_settings: {}
    # guzheng_prometheus: 10.0.0.9
    # guzheng_log_server: logs.court.example
    # guzheng_device: /etc/guzheng/device.yaml
