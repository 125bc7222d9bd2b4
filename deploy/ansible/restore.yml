# Restores what is missing: the node, the application machines, the database, or the master keys'
# folders. It never overwrites what is there, so an interrupted run can be repeated.
- name: Check the request
  hosts: node:apps
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Require a confirmation
      ansible.builtin.import_role: {name: restore, tasks_from: check}

- name: Prepare the machines
  ansible.builtin.import_playbook: part-machines.yml

- name: Restore the node
  hosts: node
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Restore the node's keys and configuration
      ansible.builtin.import_role: {name: restore, tasks_from: node}

- name: Restore the backup
  hosts: apps
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Restore the backup and the journal
      ansible.builtin.import_role: {name: restore, tasks_from: backup}

- name: Install the database
  ansible.builtin.import_playbook: part-database.yml

- name: Recover the master keys
  hosts: apps
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Recover the keys and claim the originals
      ansible.builtin.import_role: {name: restore, tasks_from: keys}

- name: Configure and start the services
  ansible.builtin.import_playbook: part-services.yml
