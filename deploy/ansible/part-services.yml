# The last part of install.yml, configure.yml and restore.yml.
- name: Configure the node
  hosts: node:&reached
  gather_facts: false
  any_errors_fatal: true
  roles: [node]

- name: Configure the bank or the court's platform
  hosts: apps:&reached
  gather_facts: false
  any_errors_fatal: true
  roles:
    - role: service
      when: guzheng_awaited | length == 0

- name: Configure the balancer
  hosts: balancer:&reached
  gather_facts: false
  any_errors_fatal: true
  roles: [balancer]

- name: Check that the system works
  hosts: node:apps:balancer:&reached
  gather_facts: false
  any_errors_fatal: true
  roles: [health]
