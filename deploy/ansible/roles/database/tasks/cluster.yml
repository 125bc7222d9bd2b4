- name: Look for the journal of an earlier database
  ansible.builtin.command: runuser -u guzheng -- test -e {{ guzheng_journal }}/master-keys.sealed
  delegate_to: "{{ groups.journal | first }}"
  register: database_journal
  changed_when: false
  failed_when: database_journal.rc > 1

- name: Refuse an empty database in place of a lost one
  ansible.builtin.assert:
    that: database_survivors | length > 0 or database_is_restored or database_journal.rc == 1
    fail_msg: 三台数据库主机都没有数据，而备份流水已在使用：请执行 restore.yml 恢复
    quiet: true

- name: Refuse new passwords for a cluster that exists
  ansible.builtin.assert:
    that: guzheng_database_files is directory or not database_hosts | selectattr('database_is_set_up') | list
    fail_msg: 数据库已经安装，而控制机上没有 {{ guzheng_database_files }}：请从控制机的备份中取回
    quiet: true

- name: Generate the files
  delegate_to: localhost
  become: false
  block:
    - name: Protect the control machine's secrets
      ansible.builtin.file: {path: "{{ guzheng_secrets }}", state: directory, mode: "0700"}

    - name: Generate the passwords and certificates
      ansible.builtin.command:
        argv: "{{ [role_path ~ '/../../../postgres/make-hosts.sh', guzheng_database_files] + guzheng_database_addresses }}"
        creates: "{{ guzheng_database_files }}"

    - name: Record the addresses that the certificates name
      ansible.builtin.copy:
        content: "{{ guzheng_database_addresses | join(' ') }}"
        dest: "{{ guzheng_database_files }}/addresses"
        mode: "0600"
        force: false

- name: Refuse other addresses
  ansible.builtin.assert:
    that: recorded == guzheng_database_addresses | join(' ')
    fail_msg: databases 组的地址和顺序须为 {{ recorded }}。数据库尚未安装的，可以删除 {{ guzheng_database_files }} 后重来
    quiet: true
  vars:
    recorded: "{{ lookup('file', guzheng_database_files ~ '/addresses') }}"
