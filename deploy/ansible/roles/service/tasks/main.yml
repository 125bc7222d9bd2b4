# This comes first, so that its failure leaves no service stopped or half configured.
- name: Forward the audit log
  ansible.builtin.include_tasks: rsyslog.yml
  when: guzheng_log_server is defined

# One machine is the source of the settings. The inventory's changes are made and checked there, and
# the other machine gets a copy, with whatever was changed by hand on the source.
- name: Choose the source
  ansible.builtin.import_tasks: source.yml

- name: Set up a new installation
  ansible.builtin.include_tasks: init.yml
  when: service_is_source and not service_config.stat.exists

- name: Change the settings
  ansible.builtin.include_tasks: change.yml
  when: service_is_source

- name: Read the settings
  ansible.builtin.shell: {cmd: "{{ service_pack }}", executable: /bin/bash}
  register: service_files
  when: service_is_source
  changed_when: false
  no_log: true

- name: Copy the settings to the other machine
  when: not service_is_source and service_before.stdout | default('') != hostvars[service_source].service_files.stdout
  block:
    - name: Stop the standby
      ansible.builtin.systemd: {name: "{{ guzheng_unit }}", state: stopped}

    - name: Replace its settings
      ansible.builtin.command:
        cmd: "{{ service_unpack }}"
        stdin: "{{ hostvars[service_source].service_files.stdout }}"
      changed_when: true
      no_log: true

# A standby reads some files only when it takes over.
- name: Check the other machine's configuration
  ansible.builtin.command: "{{ guzheng_run }} check-config --offline {{ guzheng_config }}"
  when: not service_is_source
  changed_when: false

- name: Configure the gateway
  ansible.builtin.import_tasks: gateway.yml

- name: Start the services
  ansible.builtin.import_tasks: start.yml

- name: Publish the public keys
  ansible.builtin.fetch:
    src: "{{ guzheng_folder }}/{{ 'http.vkey' if guzheng_role == 'bank' else 'for-bank.yaml' }}"
    dest: "{{ guzheng_exchange }}/{{ 'filers/' ~ guzheng_name ~ '.vkey' if guzheng_role == 'bank' else 'platform.yaml' }}"
    flat: true
    fail_on_missing: false
  when: service_is_source
