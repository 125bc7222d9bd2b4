- name: Ask the members for their height
  ansible.builtin.command:
    argv: "{{ ['guzheng', 'chain', 'status', '--json'] + members | map(attribute='url') }}"
  vars:
    members: "{{ lookup('file', guzheng_exchange ~ '/chain/members.json') | from_json }}"
  register: node_heights
  changed_when: false
  failed_when: false

# The command also writes a new node.yaml and the founding policy, so the restored ones are put back.
- name: Begin at a snapshot, unless the engine has run
  ansible.builtin.shell:
    cmd: |
      set -e
      [ -f kept.tar ] || tar -cf kept.tar node.yaml nginx.conf policy* *.service
      trap 'tar -xf kept.tar && rm kept.tar' EXIT
      {{ guzheng_run }} init-node --join ../C --snapshot --folder {{ guzheng_node_folder }}
    chdir: "{{ guzheng_node_folder }}"
    creates: "{{ guzheng_node_folder }}/engine/data/blockstore.db"
  when: >-
    node_heights.stdout_lines | map('from_json') | map(attribute='height', default=0)
    | select('gt', guzheng_snapshot_above | int) | list | length > 0
