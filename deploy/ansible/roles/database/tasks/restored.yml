- name: Copy the restored database
  ansible.builtin.copy:
    src: "{{ database_restored }}"
    dest: "{{ database_folder }}.tar"
    mode: "0600"

- name: Unpack it # noqa command-instead-of-module
  ansible.builtin.shell:
    cmd: >-
      tar -xf {{ database_folder }}.tar && chown -R postgres: postgres-data &&
      mv -T postgres-data {{ database_folder }}
    chdir: /var/lib/postgresql
    creates: "{{ database_folder }}/PG_VERSION"

- name: Start Patroni on this host first
  ansible.builtin.systemd: {name: patroni, state: started}

- name: Wait until it is the primary
  ansible.builtin.command: "{{ database_ctl }} list --format json"
  register: database_first
  until: database_first.rc == 0 and 'Leader' in database_first.stdout | default('[]', true) | from_json | map(attribute='Role')
  retries: 150
  delay: 2
  changed_when: false

- name: Delete the archive on the host
  ansible.builtin.file: {path: "{{ database_folder }}.tar", state: absent}

- name: Delete the archive on the control machine
  ansible.builtin.file: {path: "{{ database_restored }}", state: absent}
  delegate_to: localhost
  become: false
