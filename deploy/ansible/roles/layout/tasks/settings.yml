# Writes `settings` into the configuration `file`, and keeps its other lines.
- name: Read {{ file }}
  ansible.builtin.slurp: {src: "{{ file }}"}
  register: layout_current

- name: Write the settings into {{ file }}
  ansible.builtin.template:
    src: settings.yaml.j2
    dest: "{{ file }}"
    owner: guzheng
    group: guzheng
    mode: "0600"
  vars:
    current: "{{ layout_current.content | b64decode }}"
