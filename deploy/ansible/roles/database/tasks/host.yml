- name: Stop the etcd that Debian has started
  ansible.builtin.systemd: {name: etcd, state: stopped}

# etcd accepts an empty member only after the others have forgotten its predecessor.
- name: Take a lost host's place in etcd
  when: database_survivors | length > 0
  delegate_to: "{{ database_survivors | first | default(inventory_hostname) }}"
  vars:
    members: https://{{ guzheng_addresses[database_survivors | first] }}:2379/v2/members
    peer: https://{{ guzheng_addresses[inventory_hostname] }}:2380
  module_defaults:
    ansible.builtin.uri:
      ca_path: /etc/etcd/root.pem
      client_cert: /etc/etcd/host.pem
      client_key: /etc/etcd/host.key
      use_proxy: false
  block:
    - name: List the members
      ansible.builtin.uri: {url: "{{ members }}"}
      register: database_etcd

    - name: Remove the lost member
      ansible.builtin.uri: {url: "{{ members }}/{{ item.id }}", method: DELETE, status_code: 204}
      loop: "{{ database_etcd.json.members | selectattr('peerURLs', 'contains', peer) }}"

    - name: Add the new member
      ansible.builtin.uri:
        url: "{{ members }}"
        method: POST
        body_format: json
        body: {peerURLs: ["{{ peer }}"]}
        status_code: 201
      register: database_added
      until: database_added is succeeded
      retries: 10
      delay: 2

# This is one task, because a host that has the configuration counts as set up.
- name: Unpack the configuration, and let etcd join the others if they run
  ansible.builtin.shell:
    cmd: |
      set -eo pipefail
      base64 -d | tar -xf - -C /
      sed -i "s/@VERSION@/$(ls /usr/lib/postgresql)/" /etc/patroni/config.yml
      {% if database_survivors %}
      sed -i /^ETCD_INITIAL_CLUSTER_STATE=/d /etc/default/etcd
      echo ETCD_INITIAL_CLUSTER_STATE=existing >>/etc/default/etcd
      {% endif %}
    executable: /bin/bash
    stdin: "{{ lookup('pipe', 'base64 ' ~ (guzheng_database_files ~ '/db' ~ database_number ~ '.tar') | quote) }}"
  changed_when: true
  no_log: true
