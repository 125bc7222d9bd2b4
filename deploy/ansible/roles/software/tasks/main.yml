- name: Create the user with the same number on each machine
  ansible.builtin.import_role: {name: layout, tasks_from: user}

- name: Look for an installed program
  ansible.builtin.stat: {path: /usr/bin/guzheng, get_checksum: false, get_mime: false}
  register: software_program

- name: Add the release to the package sources
  ansible.builtin.import_tasks: release.yml
  when: not software_program.stat.exists

# The check of a backup starts a temporary PostgreSQL server on the application machine.
- name: Install the server programs of PostgreSQL
  ansible.builtin.import_role: {name: database, tasks_from: programs}
  when: guzheng_databases | length > 0 and 'apps' in group_names

- name: Install the packages
  ansible.builtin.apt:
    name: [guzheng, nginx]
    install_recommends: false

- name: Close Debian's default site on port 80 # noqa deprecated-command-syntax command-instead-of-module
  ansible.builtin.shell:
    cmd: rm /etc/nginx/sites-enabled/default && systemctl try-reload-or-restart nginx
    removes: /etc/nginx/sites-enabled/default
