- name: Create the folder for the settings of nginx's unit
  ansible.builtin.file: {path: /etc/systemd/system/nginx.service.d, state: directory, mode: "0755"}

- name: Let nginx try again while the tunnel or the name service is not up
  ansible.builtin.copy:
    content: |
      [Service]
      Restart=on-failure
      RestartSec=5
    dest: /etc/systemd/system/nginx.service.d/guzheng.conf
    mode: "0644"

- name: Let Prometheus read the metrics
  ansible.builtin.template: {src: prometheus.conf.j2, dest: /etc/nginx/conf.d/guzheng-prometheus.conf, mode: "0644"}

# The archive holds what nginx last accepted. It shows whether a reload is due, also after an
# interrupted run, and it replaces a configuration that nginx refuses.
- name: Reload the gateway
  ansible.builtin.shell: |
    set -o pipefail
    shopt -s nullglob
    umask 077
    accepted=/etc/nginx/guzheng-accepted.tar
    files=(/etc/nginx/conf.d/guzheng-{node,bank,court,customer,party,prometheus}.con[f] /etc/guzheng/tls/*)
    pack() { tar -cPf - --mtime=@0 "${files[@]}"; }
    pack | cmp -s - $accepted && systemctl -q is-active nginx && exit
    if ! nginx -t; then
        rm -f "${files[@]}"
        [ ! -f $accepted ] || tar -xPmf $accepted
        echo "网关的配置未改动。请按上面的提示改正证书或域名解析，再执行一次" >&2
        exit 1
    fi
    systemctl daemon-reload && systemctl reload-or-restart nginx && pack >$accepted && echo reloaded
  args: {executable: /bin/bash}
  register: layout_gateway
  changed_when: layout_gateway.stdout | length > 0
