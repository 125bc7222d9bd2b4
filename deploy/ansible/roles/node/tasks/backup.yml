# The ledger comes back from the other members, so a backup is outdated only when these files change.
- name: Make a backup unless the last one is current
  ansible.builtin.shell: |
    set -eo pipefail
    shopt -s nullglob
    cd {{ guzheng_node_folder }}
    digest=$(sha256sum *.{yaml,json,pem,conf} engine/config/{*_key.json,*.toml} data/{disowne,stoppe}[d] | sha256sum)
    install -d -m 750 -o guzheng -g guzheng {{ node_backups }}
    cd {{ node_backups }}
    [ -f node.gzbackup ] && [ "$digest" = "$(cat digest)" ] && exit
    rm -f digest node-*.gzbackup
    {{ guzheng_run }} backup --config {{ guzheng_node_folder }}/node.yaml --to {{ node_backups }}
    mv node-*.gzbackup node.gzbackup
    echo "$digest" >digest
  args: {executable: /bin/bash}
  register: node_backup
  changed_when: node_backup.stdout | length > 0

- name: Keep it on the control machine
  ansible.builtin.fetch: {src: "{{ node_backups }}/node.gzbackup", dest: "{{ guzheng_node_backup }}", flat: true}
