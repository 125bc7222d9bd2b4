- name: Copy the chain's common files
  ansible.builtin.copy:
    src: "{{ guzheng_exchange }}/chain/"
    dest: "{{ guzheng_home }}/C/"
    owner: guzheng
    group: guzheng
    mode: "0644"
    force: false

# The output is kept until it has been shown.
- name: Write the node's configuration
  ansible.builtin.shell: |
    set -e
    cd {{ guzheng_home }}
    [ -f node/node.yaml ] || {{ guzheng_run }} init-node --join C --folder {{ guzheng_node_folder }} >joined
    [ ! -f joined ] || cat joined
  register: node_joined
  changed_when: node_joined.stdout | length > 0

- name: Show the digest that the members must compare
  when: node_joined.stdout | length > 0
  block:
    - name: Show the digest
      ansible.builtin.debug:
        msg: 请与其他成员当面核对 {{ node_joined.stdout_lines | first }}

    - name: Note that it was shown
      ansible.builtin.file: {path: "{{ guzheng_home }}/joined", state: absent}

- name: Let a restored node skip the blocks of a long chain
  ansible.builtin.include_tasks: snapshot.yml
  when: old_is_off_by is defined

- name: Apply the settings
  ansible.builtin.import_role: {name: layout, tasks_from: settings}
  vars:
    file: "{{ guzheng_node_folder }}/node.yaml"
    settings: "{{ node_settings }}"

- name: Check the configuration
  ansible.builtin.command: "{{ guzheng_run }} check-config --offline {{ guzheng_node_folder }}/node.yaml"
  register: node_check
  changed_when: false
  failed_when: false

- name: Put the earlier configuration back
  ansible.builtin.copy:
    content: "{{ layout_current.content | b64decode }}"
    dest: "{{ guzheng_node_folder }}/node.yaml"
    mode: "0600"
  when: node_check.rc != 0

- name: Refuse a faulty configuration
  ansible.builtin.assert:
    that: node_check.rc == 0
    fail_msg: 节点的配置未改动。{{ node_check.stdout }}{{ node_check.stderr }}
    quiet: true

- name: Install the gateway's configuration
  ansible.builtin.copy:
    src: "{{ guzheng_node_folder }}/nginx.conf"
    dest: /etc/nginx/conf.d/guzheng-node.conf
    remote_src: true
    mode: "0644"

- name: Reload the gateway
  ansible.builtin.import_role: {name: layout, tasks_from: reload_gateway}

- name: Install the units
  ansible.builtin.copy:
    src: "{{ guzheng_node_folder }}/{{ item }}.service"
    dest: /etc/systemd/system/
    remote_src: true
    mode: "0644"
  loop: [guzheng-node, guzheng-engine]

# systemd restarts the engine with the node.
- name: Run the node with these settings
  ansible.builtin.import_role: {name: layout, tasks_from: running}
  vars:
    unit: guzheng-node
    files:
      - "{{ guzheng_node_folder }}/{node.yaml,*.pem,engine/config/config.toml}"
      - /etc/systemd/system/guzheng-{node,engine}.service

- name: Start the engine
  ansible.builtin.systemd: {name: guzheng-engine, enabled: true, state: started}

- name: Back up the node
  ansible.builtin.include_tasks: backup.yml
  when: node_settings.backup_keys | default([], true) | length > 0
