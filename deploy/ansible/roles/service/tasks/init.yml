- name: Create the folder for keys
  ansible.builtin.file: {path: "{{ guzheng_own_keys }}", state: directory, owner: guzheng, group: guzheng, mode: "0700"}

- name: Look for the data of an earlier installation
  ansible.builtin.command:
    cmd: >-
      runuser -u guzheng -- find {{ guzheng_journal }} {{ guzheng_master_keys }} {{ guzheng_identity_keys }}
      -maxdepth 1 -type f -name *master*
    chdir: /
  register: service_earlier
  changed_when: false

- name: Refuse to begin anew
  ansible.builtin.assert:
    that: service_earlier.stdout | length == 0
    fail_msg: 应用机上没有配置，而存储中已有主密钥：请执行 restore.yml 恢复
    quiet: true

- name: Bring the keys for submissions from the node
  when: guzheng_is_pair
  block:
    - name: Read the node's description and those keys
      ansible.builtin.shell: |
        set -o pipefail
        tar -czPf - {{ guzheng_home }}/node/{node.yaml,genesis.json,submission.pem{{ ',receipt.pem' if guzheng_role == 'bank' else '' }}} | base64
      args: {executable: /bin/bash}
      delegate_to: "{{ service_node }}"
      register: service_node_files
      changed_when: false
      no_log: true

    - name: Store them
      ansible.builtin.command:
        cmd: "{{ service_unpack }}"
        stdin: "{{ service_node_files.stdout }}"
      changed_when: true
      no_log: true

- name: Copy the key of the case system
  ansible.builtin.copy:
    src: "{{ guzheng_secrets }}/case-system.key"
    dest: "{{ guzheng_own_keys }}/"
    owner: guzheng
    mode: "0600"
  when: guzheng_case_system is defined
  diff: false

# The command copies the case system's key.
- name: Generate the keys and the configuration
  ansible.builtin.shell:
    cmd: >-
      {{ guzheng_run }} init-{{ guzheng_role }} --node {{ guzheng_home }}/node
      --pages {{ guzheng_pages | quote }} --platform {{ guzheng_platform | quote }}
      --keys {{ guzheng_master_keys }} --identity-keys {{ guzheng_identity_keys }} {{ guzheng_device_option }}
      {{ (service_init_options[guzheng_role] + guzheng_init_options) | map('quote') | join(' ') }} &&
      rm -f {{ guzheng_own_keys }}/case-system.key
    creates: "{{ guzheng_config }}"
