# 复制为 inventory.yml 后填写，各项的说明见运维手册《生产部署》。示例中的机构和地址均为虚构。
# 只设节点的法院。
all:
  children:
    node: {hosts: {10.1.0.4: }}
  vars:
    guzheng_role: court
    guzheng_name: court.yt
    guzheng_node_settings: {tunnel: none}  # 成员之间的链路都在国密隧道内之后，改为 gm
    # guzheng_prometheus: 10.0.0.9
    # guzheng_device: /etc/guzheng/device.yaml
