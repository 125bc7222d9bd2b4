- name: Create the folder of Debian's settings for PostgreSQL
  ansible.builtin.file: {path: /etc/postgresql-common/createcluster.d, state: directory, mode: "0755"}

- name: Keep Debian from starting a server of its own
  ansible.builtin.copy:
    content: |
      create_main_cluster = false
    dest: /etc/postgresql-common/createcluster.d/guzheng.conf
    mode: "0644"

- name: Install PostgreSQL
  ansible.builtin.apt: {name: postgresql, install_recommends: false, cache_valid_time: 86400}
  register: database_packages
  changed_when: database_packages.stdout is defined
