# Brings the inventory's settings and files to the node, both application machines and the
# balancer. It restarts only what has changed, the standby first. It leaves out a machine that is
# down, and says so.
- name: Find the machines that answer
  hosts: node:apps:balancer
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Reach each machine
      ansible.builtin.import_role: {name: layout, tasks_from: reach}
      vars: {layout_needs_all: false}

- name: Configure and start the services
  ansible.builtin.import_playbook: part-services.yml
