- name: Look for the node's keys
  ansible.builtin.stat: {path: "{{ guzheng_node_folder }}/member.json"}
  register: node_member

- name: Refuse to replace the keys of a member
  ansible.builtin.assert:
    that: node_member.stat.exists or node_member_file is not file
    fail_msg: >-
      本机没有节点的密钥，而 exchange 中已有本机构的公钥：请执行 restore.yml 恢复。
      尚未建链的，改为删除 {{ node_member_file }}，并把新的公钥发给银行
    quiet: true

- name: Generate the node's keys
  ansible.builtin.command:
    cmd: >-
      {{ guzheng_run }} init-node --organisation {{ guzheng_name | quote }} --role {{ guzheng_role }}
      --origin {{ guzheng_origin | quote }} --url http://{{ guzheng_address }}:19080
      --peer {{ guzheng_address }}:26656 --folder {{ guzheng_node_folder }} {{ guzheng_device_option }}
    creates: "{{ guzheng_node_folder }}/member.json"

- name: Publish the node's public keys
  ansible.builtin.fetch:
    src: "{{ guzheng_node_folder }}/member.json"
    dest: "{{ node_member_file }}"
    flat: true

- name: Found the chain
  ansible.builtin.command:
    argv: "{{ ['guzheng', 'init-chain', '--folder', guzheng_exchange ~ '/chain'] + node_members }}"
    creates: "{{ guzheng_exchange }}/chain/genesis.json"
  delegate_to: localhost
  become: false
  when: guzheng_role == 'bank' and node_members | length >= guzheng_founders | int

- name: Join the chain
  ansible.builtin.include_tasks: join.yml
  when: guzheng_has_chain
