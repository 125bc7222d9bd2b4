- name: Restore with the key in memory
  block:
    - name: Lend the backup key
      ansible.builtin.import_tasks: lend_key.yml
      vars: {key: backup}

    # The folder gets its name last, so that an interrupted restore can begin again.
    - name: Delete what an earlier attempt has left
      ansible.builtin.file: {path: "{{ guzheng_folder }}.restored", state: absent}

    - name: Apply the journal to the backup
      ansible.builtin.command: >-
        {{ guzheng_run }} restore {{ guzheng_journal }}-backups --folder {{ guzheng_folder }}.restored
        --key {{ restore_lent_key }} --journal {{ guzheng_journal }} {{ '--files-only' if restore_has_database else '' }}
      register: restore_done
      changed_when: true

  always:
    - name: Delete the backup key
      ansible.builtin.file: {path: "{{ restore_lent_key }}", state: absent}

# The first line names a folder that is about to be renamed, and the playbook takes the next steps.
- name: Show up to when the data was restored
  ansible.builtin.debug:
    msg: "{{ ['请核对恢复到的时间。'] + restore_done.stdout.split('后续步骤：')[0].splitlines()[1:] }}"

# With more rights than the login's, the module fetch would hold the whole database in memory.
- name: Hand the database to the control machine
  when: restore_needs_database
  block:
    - name: Pack the database for the login's user
      ansible.builtin.shell: |
        set -e
        archive=$(mktemp -p /var/tmp)
        tar -cf "$archive" -C {{ guzheng_folder }}.restored --remove-files postgres-data
        chown "${SUDO_USER:-root}" "$archive" && echo "$archive"
      register: restore_packed
      changed_when: true

    - name: Fetch it
      ansible.builtin.fetch: {src: "{{ restore_packed.stdout }}", dest: "{{ restore_archive }}", flat: true}
      become: false

    - name: Delete the packed database
      ansible.builtin.file: {path: "{{ restore_packed.stdout }}", state: absent}

- name: Put the restored folder in its place
  ansible.builtin.command:
    cmd: mv -T {{ guzheng_folder }}.restored {{ guzheng_folder }}
    creates: "{{ guzheng_config }}"

- name: Delete it if the machine has kept its own
  ansible.builtin.file: {path: "{{ guzheng_folder }}.restored", state: absent}
