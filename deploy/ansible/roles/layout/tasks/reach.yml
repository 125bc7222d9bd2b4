# Puts the machines that answer into the group `reached`, before anything is changed.
- name: Connect, and look for the service's configuration
  ansible.builtin.stat: {path: "{{ guzheng_config }}"}
  register: layout_config
  ignore_unreachable: true
  any_errors_fatal: false

- name: Note that the machine answers
  ansible.builtin.group_by: {key: reached}
  when: layout_config is reachable
  changed_when: false

- name: Require the machines
  run_once: true # noqa run-once[task]
  ansible.builtin.assert:
    that: silent | length < (1 if layout_needs_all | default(true) else ansible_play_hosts_all | length)
    fail_msg: 无法连接 {{ silent | join('、') }}，未作任何改动。请核对 inventory.yml 中的地址，以及该机的电源、网络和 SSH 登录
    quiet: true
  vars:
    silent: "{{ ansible_play_hosts_all | difference(groups.reached | default([])) }}"
