# The active machine keeps its old version until the standby has taken over with the new one. If
# the new version does not start, the lease returns to the old one.
- name: Require both machines of a pair
  ansible.builtin.assert:
    that: guzheng_both_answer or not guzheng_is_pair
    fail_msg: 两台应用机须一同升级：请去掉 --limit
    quiet: true

- name: Choose the source
  ansible.builtin.import_tasks: source.yml

- name: Add the release to the package sources
  ansible.builtin.import_role: {name: software, tasks_from: release}

- name: Ask whether the release is newer
  ansible.builtin.command: /usr/bin/python3 -c 'import apt; print(apt.Cache()["guzheng"].is_upgradable)'
  register: service_newer
  changed_when: service_newer.stdout | bool

- name: Ask for processes of an older version
  ansible.builtin.import_role: {name: software, tasks_from: outdated}

- name: Note which machines are outdated
  ansible.builtin.set_fact:
    service_is_old: "{{ service_newer.changed or guzheng_role in software_outdated }}"

# Daily backups are deleted in turn, so this one has a folder of its own.
- name: Make a backup # noqa no-handler
  ansible.builtin.command: "{{ guzheng_backup }} --config {{ guzheng_config }} --to /var/backups/guzheng"
  when: service_is_source and service_newer is changed and not backed_up | default(false) | bool
  changed_when: true

- name: Upgrade the standby, or a single machine
  when: service_is_old and not (guzheng_is_pair and service_is_source)
  block:
    - name: Upgrade its package
      ansible.builtin.import_role: {name: software, tasks_from: upgrade}

    - name: Restart it
      ansible.builtin.systemd: {name: "{{ guzheng_unit }}", state: restarted}

- name: Wait for the standby, or the single machine
  ansible.builtin.include_tasks: "{{ 'standing_by.yml' if guzheng_is_pair else 'serving.yml' }}"
  when: not (guzheng_is_pair and service_is_source)

- name: Upgrade the active machine
  when: guzheng_is_pair and hostvars[service_source].service_is_old
  block:
    - name: Hand over
      ansible.builtin.import_tasks: hand_over.yml

    - name: Upgrade the new standby
      when: service_is_source
      block:
        - name: Upgrade the new standby's package
          ansible.builtin.import_role: {name: software, tasks_from: upgrade}

        - name: Restart the new standby
          ansible.builtin.systemd: {name: "{{ guzheng_unit }}", state: restarted}

        - name: Wait for the new standby
          ansible.builtin.import_tasks: standing_by.yml
