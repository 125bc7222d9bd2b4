- name: List the running processes
  ansible.builtin.command: guzheng version --json
  register: software_version
  changed_when: false
  failed_when: software_version.rc > 1

- name: Note those that run a replaced program
  ansible.builtin.set_fact:
    software_outdated: "{{ (software_version.stdout | from_json).processes | selectattr('is_replaced') | map(attribute='command') }}"
