- name: Recover on the source
  when: service_is_source
  block:
    - name: Apply the layout's credentials and settings
      ansible.builtin.import_role: {name: service, tasks_from: settings}

    - name: Lend the keeper's key
      ansible.builtin.import_tasks: lend_key.yml
      vars: {key: keeper}

    - name: Recover the master keys
      ansible.builtin.command: >-
        {{ guzheng_run }} keepers recover --config {{ guzheng_config }} --key {{ restore_lent_key }}
        {{ guzheng_court_option }}
      changed_when: true

    - name: Claim the originals
      ansible.builtin.command: "{{ guzheng_run }} originals claim --config {{ guzheng_config }} {{ guzheng_court_option }}"
      when: guzheng_object_store is defined
      changed_when: true

    - name: Confirm that the old machines are off
      ansible.builtin.command: >-
        {{ guzheng_run }} restore --old-is-off {{ guzheng_folder }} --by {{ old_is_off_by | quote }} --if-needed
      when: guzheng_role == 'bank'
      changed_when: true

  always:
    - name: Delete the keeper's key
      ansible.builtin.file: {path: "{{ restore_lent_key }}", state: absent}
