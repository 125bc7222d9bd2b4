- name: Check the inventory
  run_once: true # noqa run-once[task] All playbooks use the linear strategy.
  ansible.builtin.assert:
    that: item.holds
    fail_msg: "{{ item.remedy }}"
    quiet: true
  loop_control: {label: "{{ item.about }}"}
  loop:
    - about: guzheng_role
      holds: "{{ guzheng_role | default('') in ['bank', 'court'] and guzheng_name is defined }}"
      remedy: 请填写 guzheng_name（机构名）和 guzheng_role（bank 或 court）
    - about: node
      holds: "{{ groups.node | default([]) | length == 1 }}"
      remedy: node 组须恰有一台主机
    - about: apps
      holds: >-
        {{ guzheng_apps in [[], groups.node | default([])]
           or guzheng_is_pair and not guzheng_apps | intersect(groups.node | default([])) }}
      remedy: apps 组须是节点机本身（单机），或节点机之外的两台主机（主备）
    - about: databases
      holds: "{{ guzheng_databases | length == 3 or not (guzheng_databases or guzheng_is_pair) }}"
      remedy: databases 组须有三台主机；只有单机部署可以不设该组
    - about: journal
      holds: "{{ groups.journal | default([]) | length == (1 if guzheng_databases else 0) }}"
      remedy: 设有 databases 组的，journal 组须恰有一台主机；否则不设该组
    - about: guzheng_object_store
      holds: "{{ not guzheng_is_pair or guzheng_object_store is defined }}"
      remedy: 主备部署须填写 guzheng_object_store（存储桶的地址）
    - about: guzheng_pages
      holds: "{{ not guzheng_apps or guzheng_pages is defined and guzheng_platform is defined }}"
      remedy: 请填写 guzheng_pages（工作台的地址）和 guzheng_platform（受理平台的地址）
    - about: guzheng_courts
      holds: "{{ not guzheng_apps or guzheng_role | default('') != 'court' or guzheng_courts is defined }}"
      remedy: 请在 guzheng_courts 中列出通过本平台收件的法院

- name: Reach each machine
  ansible.builtin.import_tasks: reach.yml

# An installed gateway may have been edited to use other certificates, so nginx checks those.
- name: Check that the needed files are on the control machine
  run_once: true # noqa run-once[task]
  ansible.builtin.assert:
    that: missing | length == 0
    fail_msg: 缺少 {{ missing | join('、') }}：请按《生产部署》准备
    quiet: true
  vars:
    is_new: >-
      {{ old_is_off_by is not defined and not guzheng_apps | map('extract', hostvars)
         | map(attribute='layout_config.stat.exists', default=true) | select | list }}
    missing: >-
      {{ ([guzheng_release ~ '/InRelease'] + [inventory_dir] | product(
         (['/tls', '/keys/backup.pub', '/keys/keeper1.pub', '/keys/keeper2.pub'] if guzheng_apps else [])
         + (['/tls/'] | product(guzheng_tls_files) | map('join') | list if guzheng_apps and is_new else [])
         + (['/secrets/object-store.key'] if guzheng_object_store is defined else [])
         + (['/secrets/case-system.key'] if guzheng_case_system is defined else [])) | map('join') | list)
         | reject('exists') | list }}

- name: Check that the cryptographic device is set up
  when: guzheng_device is defined and group_names | intersect(['node', 'apps']) | length > 0
  block:
    - name: Look for the device's description
      ansible.builtin.stat: {path: "{{ guzheng_device }}"}
      register: layout_device

    - name: Require it
      ansible.builtin.assert:
        that: layout_device.stat.exists
        fail_msg: 本机缺少 {{ guzheng_device }}：请先安装密码设备的共享库，放好该文件和口令文件
        quiet: true
