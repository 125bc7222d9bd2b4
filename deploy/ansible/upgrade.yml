# Installs the release in guzheng_release: on the standby, then on the machine that was active, and
# last on the node. A machine whose new version does not start ends the playbook.
- name: Find the machines that answer
  hosts: node:apps
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Reach each machine
      ansible.builtin.import_role: {name: layout, tasks_from: reach}

- name: Upgrade the bank or the court's platform
  hosts: apps
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Upgrade the standby first
      ansible.builtin.import_role: {name: service, tasks_from: upgrade}

- name: Upgrade the node
  hosts: node
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Upgrade the node and its engine
      ansible.builtin.import_role: {name: node, tasks_from: upgrade}

- name: Check that the system works
  hosts: node:apps
  gather_facts: false
  any_errors_fatal: true
  roles: [health]
  vars: {health_is_upgrade: true}
