- name: Add the release to the package sources
  ansible.builtin.import_role: {name: software, tasks_from: release}

- name: Upgrade the package
  ansible.builtin.import_role: {name: software, tasks_from: upgrade}

- name: Ask for processes of an older version
  ansible.builtin.import_role: {name: software, tasks_from: outdated}

# systemd restarts the engine with the node.
- name: Restart the node
  ansible.builtin.systemd: {name: guzheng-node, state: restarted, daemon_reload: true}
  when: "'node' in software_outdated"
