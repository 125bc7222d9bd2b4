- name: Install the client programs of PostgreSQL
  ansible.builtin.apt: {name: postgresql-client, install_recommends: false, cache_valid_time: 86400}
  register: wal_receiver_packages
  changed_when: wal_receiver_packages.stdout is defined

- name: Install the receiver
  ansible.builtin.copy:
    src: "{{ item.key }}"
    dest: "{{ item.value }}"
    mode: "0644"
  vars:
    shipped: "{{ role_path }}/../../../postgres"
  loop: >-
    {{ {shipped ~ '/guzheng-wal.service': '/etc/systemd/system/',
        shipped ~ '/guzheng-wal.sh': '/usr/local/bin/',
        guzheng_database_files ~ '/root.pem': '/etc/guzheng-wal-root.pem'} | dict2items }}

- name: Write the receiver's settings
  ansible.builtin.copy:
    content: |
      JOURNAL={{ guzheng_journal }}
      PGHOST={{ guzheng_database_addresses | join(',') }}
      PGUSER=guzheng_wal
      PGPASSWORD={{ guzheng_wal_password }}
      PGSSLMODE=verify-full
      PGSSLROOTCERT=/etc/guzheng-wal-root.pem
    dest: /etc/guzheng-wal.env
    mode: "0600"
  no_log: true

- name: Run the receiver with them
  ansible.builtin.import_role: {name: layout, tasks_from: running}
  vars:
    unit: guzheng-wal
    files: ["/etc/guzheng-wal{.env,-root.pem}", /etc/systemd/system/guzheng-wal.service, /usr/local/bin/guzheng-wal.sh]
