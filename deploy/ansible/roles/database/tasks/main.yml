- name: Look for an earlier configuration and for data
  ansible.builtin.stat: {path: "{{ item }}"}
  loop: [/etc/patroni/host.key, "{{ database_folder }}/PG_VERSION"]
  register: database_found

- name: Note what this host has
  ansible.builtin.set_fact:
    database_is_set_up: "{{ database_found.results[0].stat.exists }}"
    database_has_data: "{{ database_found.results[1].stat.exists }}"

- name: Prepare the cluster's files on the control machine
  ansible.builtin.include_tasks: cluster.yml
  when: database_number | int == 1

- name: Install the server programs
  ansible.builtin.import_tasks: programs.yml

- name: Install Patroni and etcd
  ansible.builtin.apt:
    name: [python3-etcd, patroni, etcd-server]
    install_recommends: false

- name: Set up a new host
  ansible.builtin.include_tasks: host.yml
  when: not database_is_set_up

- name: Start etcd
  ansible.builtin.systemd: {name: etcd, enabled: true, state: started}

- name: Start the cluster from a restored database
  ansible.builtin.include_tasks: restored.yml
  when: database_number | int == 1 and database_is_restored

- name: Start Patroni
  ansible.builtin.systemd: {name: patroni, enabled: true, state: started}

# Commits wait until there is a synchronous standby.
- name: Wait for the primary and its synchronous standby
  ansible.builtin.command: "{{ database_ctl }} list --format json"
  register: database_members
  until: >-
    database_members.rc == 0
    and database_members.stdout | default('[]', true) | from_json | map(attribute='Role') is superset(['Leader', 'Sync Standby'])
  retries: 150
  delay: 2
  changed_when: false

- name: Create the database and its roles
  ansible.builtin.include_tasks: roles.yml
  when: >-
    'db' ~ database_number in database_members.stdout | from_json
    | selectattr('Role', 'eq', 'Leader') | map(attribute='Member')
