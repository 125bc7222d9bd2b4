- name: Change and check the settings
  block:
    - name: Copy the inventory's files
      ansible.builtin.copy:
        src: "{{ inventory_dir }}/files/"
        dest: "{{ guzheng_folder }}/"
        owner: guzheng
        group: guzheng
        mode: "0600"
      when: (inventory_dir ~ '/files') is directory
      diff: false

    - name: Apply the settings
      ansible.builtin.import_tasks: settings.yml

    - name: Check the configuration
      ansible.builtin.command: "{{ guzheng_run }} check-config --offline {{ guzheng_config }}"
      changed_when: false

    # Other organisations' machines may be away, which is no reason to refuse a change.
    - name: Try the database and the object store
      ansible.builtin.command: "{{ guzheng_run }} check-config --json {{ guzheng_config }}"
      register: service_tried
      when: guzheng_databases | length > 0 or guzheng_object_store is defined
      changed_when: false
      failed_when: >-
        (report.defects + report.unreachable) | selectattr('row', 'match', 'database_|object_store_') | list | length > 0
      vars:
        report: "{{ service_tried.stdout | from_json }}"

  rescue:
    - name: Put the earlier settings back
      ansible.builtin.command:
        cmd: "{{ service_unpack }}"
        stdin: "{{ service_before.stdout }}"
      when: service_before.rc | default(1) == 0
      changed_when: true
      no_log: true

    - name: Refuse the change
      ansible.builtin.fail:
        msg: 配置有误，原因见上。两台机器仍使用原来的配置；请改正 inventory.yml 或 files 目录后再执行。
