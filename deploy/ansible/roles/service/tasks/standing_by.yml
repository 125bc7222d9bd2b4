- name: Wait until this machine stands by
  ansible.builtin.command: "{{ guzheng_run }} pair --config {{ guzheng_config }} --json"
  register: service_lease
  until: service_state.role == 'standby'
  retries: 90
  delay: 1
  changed_when: false
  failed_when: false

# With failed_when, a task also succeeds when its retries run out.
- name: Require the standby
  ansible.builtin.assert:
    that: service_state.role == 'standby'
    fail_msg: 本机未能成为备机：请在两台应用机上执行 journalctl -u {{ guzheng_unit }} 查看原因
    quiet: true
