- name: Install rsyslog
  ansible.builtin.apt: {name: rsyslog, install_recommends: false, cache_valid_time: 86400}
  register: service_rsyslog_packages
  changed_when: service_rsyslog_packages.stdout is defined

# rsyslog would start without an action that it does not understand, and drop the lines unnoticed.
- name: Configure the forwarding of the audit log
  ansible.builtin.template:
    src: rsyslog.conf.j2
    dest: /etc/rsyslog.d/guzheng.conf
    mode: "0644"
    validate: >-
      sh -c '(echo "module(load=\"imuxsock\")"; cat %s) | /usr/sbin/rsyslogd -N1 -f /dev/stdin'

- name: Start rsyslog
  ansible.builtin.import_role: {name: layout, tasks_from: running}
  vars:
    unit: rsyslog
    files: [/etc/rsyslog.d/guzheng.conf]
