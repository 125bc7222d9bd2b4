# The stamp is the digest of the settings with which the service was last started. Unlike a handler,
# it outlasts an interrupted run.
- name: Read the stamp
  ansible.builtin.slurp: {src: "{{ service_stamp_file }}"}
  register: service_stamp
  failed_when: false

- name: Compare it with the settings
  ansible.builtin.set_fact:
    service_digest: "{{ digest }}"
    service_is_stale: "{{ service_stamp.content | default('') | b64decode != digest }}"
  vars:
    digest: "{{ hostvars[service_source].service_files.stdout | hash('sha256') }}"

# Otherwise a change that is taken back after an interrupted run would stay in effect.
- name: Delete an outdated stamp
  ansible.builtin.file: {path: "{{ service_stamp_file }}", state: absent}
  when: service_is_stale

- name: Start the source
  ansible.builtin.systemd: {name: "{{ guzheng_unit }}", enabled: true, state: started}
  register: service_started
  when: service_is_source

- name: Wait until a source that was stopped serves
  ansible.builtin.include_tasks: serving.yml
  when: service_is_source and service_started.status.ActiveState != 'active'

- name: Start the standby
  when: not service_is_source
  block:
    - name: Start or restart it
      ansible.builtin.systemd:
        name: "{{ guzheng_unit }}"
        enabled: true
        state: "{{ 'restarted' if service_is_stale else 'started' }}"

    - name: Wait until it stands by
      ansible.builtin.import_tasks: standing_by.yml

- name: Hand over
  ansible.builtin.include_tasks: hand_over.yml
  when: hostvars[service_source].service_is_stale and hostvars[service_source].service_started.status.ActiveState == 'active'

- name: Write the stamp
  ansible.builtin.copy:
    content: "{{ service_digest }}"
    dest: "{{ service_stamp_file }}"
    mode: "0644"
