- name: List the roles
  ansible.builtin.command:
    cmd: "{{ database_psql }}"
    stdin: SELECT rolname FROM pg_roles
  register: database_roles
  changed_when: false

- name: Create the service's role and database
  ansible.builtin.command:
    cmd: "{{ database_psql }}"
    stdin: "{{ lookup('file', guzheng_database_files ~ '/database.sql') }}"
  when: "'guzheng' not in database_roles.stdout_lines"
  changed_when: true
  no_log: true

- name: Create the WAL receiver's role
  ansible.builtin.command:
    cmd: "{{ database_psql }}"
    stdin: CREATE ROLE guzheng_wal LOGIN REPLICATION PASSWORD '{{ guzheng_wal_password }}'
  when: "'guzheng_wal' not in database_roles.stdout_lines"
  changed_when: true
  no_log: true

- name: Read the cluster's settings
  ansible.builtin.command: "{{ database_ctl }} show-config"
  register: database_settings
  changed_when: false

- name: Keep the WAL for the receiver
  ansible.builtin.command: "{{ database_ctl }} edit-config --force --set slots.guzheng_journal.type=physical"
  when: (database_settings.stdout | from_yaml).slots.guzheng_journal is not defined
  changed_when: true
