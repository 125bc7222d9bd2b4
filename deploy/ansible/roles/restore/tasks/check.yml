- name: Require a person's confirmation
  ansible.builtin.assert:
    that: old_is_off_by | default('') | length > 0
    fail_msg: 请确认被替换的主机都已关停，再加上 -e old_is_off_by=确认人姓名 执行
    quiet: true

- name: Require a keeper's key and every application machine
  ansible.builtin.assert:
    that: (restore_keys ~ '/keeper.pem') is file and guzheng_apps is subset(ansible_play_hosts_all)
    fail_msg: 请把一名保管人的私钥放到控制机的 {{ restore_keys }}/keeper.pem，且不要用 --limit 排除应用机。只恢复节点机的，加 --limit node
    quiet: true
  when: "'apps' in group_names"
