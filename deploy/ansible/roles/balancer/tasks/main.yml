- name: Install HAProxy
  ansible.builtin.apt: {name: haproxy, install_recommends: false, cache_valid_time: 86400}
  register: balancer_packages
  changed_when: balancer_packages.stdout is defined

- name: Write its configuration
  ansible.builtin.template:
    src: haproxy.cfg.j2
    dest: /etc/haproxy/haproxy.cfg
    mode: "0644"
    validate: haproxy -c -f %s

- name: Run the balancer with it
  ansible.builtin.import_role: {name: layout, tasks_from: running}
  vars: {unit: haproxy, files: [/etc/haproxy/haproxy.cfg]}
