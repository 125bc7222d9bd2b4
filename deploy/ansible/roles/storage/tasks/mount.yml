- name: Install the NFS client
  ansible.builtin.apt: {name: nfs-common, install_recommends: false, cache_valid_time: 86400}
  when: item in guzheng_storage and ':/' in storage_source

- name: Name the storage in fstab
  ansible.builtin.lineinfile:
    path: /etc/fstab
    regexp: ^\S+\s+{{ storage_place | regex_escape }}\s
    line: "{{ storage_source }} {{ storage_place }} {{ storage_options }} 0 0"
    create: true
    mode: "0644"
  when: item in guzheng_storage

# A running node sees the new mount only after a restart, which the missing stamp brings about.
- name: Mount {{ storage_place }}
  ansible.builtin.shell: |
    place={{ storage_place | quote }}
    rm -f {{ guzheng_stamps }}/guzheng-node
    umount -l "$place" 2>/dev/null
    mkdir -p "$place" && systemctl daemon-reload && mount "$place" && mountpoint -q "$place" && exit
    echo "$place 无法挂载：请在 guzheng_storage 的 {{ item }} 中填写其来源，或自行挂载。来源是设备的，须事先格式化" >&2
    exit 1
  changed_when: true
