- name: Check the source that an operator has named
  ansible.builtin.assert:
    that: service_source in ansible_play_hosts
    fail_msg: service_source 须是能够连接的应用机：{{ ansible_play_hosts | join('、') }}
    quiet: true
  when: service_source is defined

- name: Look for a configuration
  ansible.builtin.stat: {path: "{{ guzheng_config }}"}
  register: service_config

- name: Ask which machine is active
  ansible.builtin.command: "{{ guzheng_run }} pair --config {{ guzheng_config }} --json"
  register: service_pair
  when: guzheng_is_pair and service_config.stat.exists
  changed_when: false
  failed_when: false

- name: Make sure that the other machine is down
  ansible.builtin.include_tasks: alone.yml
  when: guzheng_is_pair and not guzheng_both_answer

- name: Read the present settings
  ansible.builtin.shell: {cmd: "{{ service_pack }}", executable: /bin/bash}
  register: service_before
  when: service_config.stat.exists
  changed_when: false
  failed_when: false
  no_log: true

# restore.yml chooses before it stops the services, and an operator may name the source.
- name: Choose the source
  when: service_source is not defined
  vars:
    machines: "{{ guzheng_apps | select('in', groups.reached) | map('extract', hostvars) }}"
    configured: "{{ machines | selectattr('service_config.stat.exists') }}"
    active: >-
      {{ machines | zip(machines | map(attribute='service_pair.stdout', default='') | map('default', '{}', true)
                        | map('from_json') | map(attribute='role', default='none'))
         | selectattr('1', 'eq', 'active') | map('first') }}
  block:
    # One of them may have the only copy of a new key.
    - name: Refuse to guess between two stopped machines that differ
      ansible.builtin.assert:
        that: active | length > 0 or configured | map(attribute='service_before.stdout') | unique | length < 2
        fail_msg: 没有主机在运行，而两台应用机的配置或密钥不同：请加 -e service_source=地址，指明以哪一台为准
        quiet: true

    - name: Take the active machine, or else one that has a configuration, or else the first
      ansible.builtin.set_fact:
        service_source: "{{ (active + configured + machines) | map(attribute='inventory_hostname') | first }}"
