- name: Wait until this machine stands by
  ansible.builtin.command: "{{ guzheng_run }} pair --config {{ guzheng_config }} --json"
  register: service_standby
  until: (service_standby.stdout | default('{}', true) | from_json).role | default('') == 'standby'
  retries: 90
  delay: 1
  changed_when: false
  failed_when: false
