# A part of install.yml and restore.yml.
- name: Install PostgreSQL with Patroni
  hosts: databases
  gather_facts: false
  any_errors_fatal: true
  roles: [database]

- name: Install the WAL receiver
  hosts: journal
  gather_facts: false
  any_errors_fatal: true
  roles: [wal_receiver]
