- name: Install rsyslog
  ansible.builtin.apt:
    name: rsyslog
    install_recommends: false

- name: Configure the forwarding of the audit log
  ansible.builtin.template:
    src: rsyslog.conf.j2
    dest: /etc/rsyslog.d/guzheng.conf
    mode: "0644"

# rsyslog would start without the lines that it does not understand.
- name: Check the configuration of rsyslog
  ansible.builtin.command: /usr/sbin/rsyslogd -N1
  changed_when: false

- name: Start rsyslog
  ansible.builtin.import_role: {name: layout, tasks_from: running}
  vars:
    unit: rsyslog
    files: [/etc/rsyslog.d/guzheng.conf]
