# Makes `unit` run with the present contents of `files`. The stamp is their digest at its last start.
# Unlike a handler, it outlasts an interrupted run.
- name: Start the unit, or restart it if its files have changed
  ansible.builtin.shell: |
    set -eo pipefail
    stamp={{ guzheng_stamps }}/{{ unit }}
    digest=$(sha256sum {{ files | join(' ') }} | sha256sum)
    [ "$digest" = "$(cat $stamp 2>/dev/null)" ] && systemctl -q is-active {{ unit }} &&
        systemctl -q is-enabled {{ unit }} && exit
    mkdir -p {{ guzheng_stamps }}
    rm -f $stamp
    systemctl daemon-reload
    systemctl -q enable {{ unit }}
    systemctl reload-or-restart {{ unit }}
    echo "$digest" | tee $stamp
  args: {executable: /bin/bash}
  register: layout_running
  changed_when: layout_running.stdout | length > 0
