# The command `restore` writes this file last.
- name: Look for the node's configuration
  ansible.builtin.stat: {path: "{{ guzheng_node_folder }}/node.yaml"}
  register: restore_node

- name: Restore the node with the key in memory
  when: not restore_node.stat.exists
  block:
    - name: Require its backup and the backup key
      ansible.builtin.assert:
        that: guzheng_node_backup is file and (restore_keys ~ '/backup.pem') is file
        fail_msg: 请把节点的备份放到控制机的 {{ guzheng_node_backup }}，把备份私钥放到 {{ restore_keys }}/backup.pem
        quiet: true

    - name: Copy the backup
      ansible.builtin.copy: {src: "{{ guzheng_node_backup }}", dest: /var/backups/guzheng/, owner: guzheng, mode: "0600"}

    - name: Lend the backup key
      ansible.builtin.import_tasks: lend_key.yml
      vars: {key: backup}

    # A member without a bank or platform has sent nothing, so its node has no list to wait for.
    - name: Unpack it, and set aside what an earlier attempt has left
      ansible.builtin.shell: |
        set -e
        trap 'rm -f {{ restore_lent_key }}' EXIT
        cd {{ guzheng_home }}
        rm -f {{ guzheng_stamps }}/guzheng-node
        [ ! -f /etc/systemd/system/guzheng-node.service ] || systemctl stop guzheng-node
        [ ! -e node ] || mv -T --backup=numbered node node.incomplete
        {{ guzheng_run }} restore /var/backups/guzheng/node.gzbackup --folder node --key {{ restore_lent_key }}
        rm -f /var/backups/guzheng/node.gzbackup {{ '' if guzheng_apps else 'node/submitted.awaited' }}
      changed_when: true

# An interrupted run may have left it.
- name: Delete the backup key
  ansible.builtin.file: {path: "{{ restore_lent_key }}", state: absent}
