- name: Create the user that owns the folders
  ansible.builtin.import_role: {name: layout, tasks_from: user}
  when: "'journal' in group_names"

# A mount whose folder was deleted or replaced at its source is stale, and is mounted again.
- name: Look for the mounts
  ansible.builtin.shell: mountpoint -q {{ place }} && [ "$(stat -c %h {{ place }})" -gt 0 ]
  vars:
    place: "{{ storage_places[item] }}{{ storage_part }}"
  loop: "{{ storage_names }}"
  register: storage_found
  changed_when: false
  failed_when: false

- name: Mount what is missing
  ansible.builtin.include_tasks: mount.yml
  loop: "{{ storage_missing }}"

# Root has no rights on an export with root_squash, so the folders' owner tries first.
- name: Create the folders
  ansible.builtin.shell: |
    for folder in {{ storage_names | map('extract', storage_folders) | flatten | join(' ') }}; do
        runuser -u guzheng -- test -O $folder && continue
        echo $folder
        runuser -u guzheng -- mkdir -m 700 $folder 2>/dev/null && continue
        install -d -m 700 -o guzheng -g guzheng $folder && continue
        echo "无法创建 $folder：请在存储服务器上建好该目录，属主的 UID 为 {{ guzheng_uid }}" >&2
        exit 1
    done
  register: storage_made
  changed_when: storage_made.stdout | length > 0
  when: inventory_hostname == guzheng_apps | first | default('')

- name: Create the folders for batch files
  ansible.builtin.shell: |
    has_folders() { runuser -u guzheng -- test -d /srv/guzheng/in/files -a -d /srv/guzheng/done; }
    has_folders || { echo /srv/guzheng; systemd-tmpfiles --create guzheng.conf; has_folders; }
  register: storage_batches
  changed_when: storage_batches.stdout | length > 0
  when: "'batches' in storage_names"
