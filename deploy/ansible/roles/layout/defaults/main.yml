# An inventory may override these. docs/ops/production.md explains them.
guzheng_origin: guzheng/shandong
guzheng_founders: 4
guzheng_release: /opt/guzheng-release
# The user guzheng owns files on shared storage, so it has one number on all machines.
guzheng_uid: 970
guzheng_drop_gid: 971
guzheng_address: "{{ ansible_host | default(inventory_hostname) }}"
# The gateways believe the source addresses that these machines report by the PROXY protocol.
guzheng_balancer_addresses: "{{ groups.balancer | default([]) | map('extract', guzheng_addresses) | list }}"
guzheng_storage: {}
guzheng_settings: {}
guzheng_node_settings: {}
guzheng_init_options: []
guzheng_prometheus: []
# The TCP port of guzheng_log_server, and further parameters of rsyslog's action, as for TLS.
guzheng_log_port: 514
guzheng_log_options: ""
# How many seconds a playbook waits at its end for the system to work.
guzheng_patience: 120
# A restored node starts from a snapshot if the chain has more blocks. Members keep 200,000.
guzheng_snapshot_above: 100000
