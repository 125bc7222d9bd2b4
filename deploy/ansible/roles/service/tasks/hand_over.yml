# A machine on its own simply restarts. Otherwise the source releases its lease and stands by.
- name: Restart the source
  ansible.builtin.systemd: {name: "{{ guzheng_unit }}", state: restarted}
  when: service_is_source

- name: Wait for the machine that takes over
  ansible.builtin.import_tasks: serving.yml
  when: not (guzheng_both_answer and service_is_source)

- name: Wait for the new standby
  ansible.builtin.import_tasks: standing_by.yml
  when: guzheng_both_answer and service_is_source
