# Installs one organisation's machines, or whichever of them are new (docs/ops/production.md).
- name: Prepare the machines
  ansible.builtin.import_playbook: part-machines.yml

- name: Install the database
  ansible.builtin.import_playbook: part-database.yml

- name: Configure and start the services
  ansible.builtin.import_playbook: part-services.yml
