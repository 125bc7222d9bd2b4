# Only this machine of the pair answers. If the other still ran, it would take over at the restart
# and serve with its old settings. A machine counts as running until its lease has expired.
- name: Wait until this machine is the only one that runs
  ansible.builtin.command: "{{ guzheng_run }} pair --config {{ guzheng_config }} --json"
  register: service_lease
  until: service_is_alone
  retries: 10
  delay: 3
  changed_when: false
  failed_when: false

- name: Refuse to change one of two running machines
  ansible.builtin.assert:
    that: service_is_alone
    fail_msg: 另一台应用机仍在运行，会以原来的配置接管，因此未改动应用机。请去掉 --limit 或恢复其 SSH 登录，或者先停止它的服务
    quiet: true

# The other machine may have the only copy of a new key.
- name: Refuse to guess whether a stopped machine is up to date
  ansible.builtin.assert:
    that:
      - service_config.stat.exists
      - service_source is defined or service_state.role == 'active'
    fail_msg: 另一台应用机无法连接，本机也未在提供服务。本机已安装且配置和密钥是最新的，请加 -e service_source={{ inventory_hostname }}
    quiet: true
