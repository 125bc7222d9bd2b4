# What follows from the inventory. Paths that begin with inventory_dir are on the control machine.
guzheng_exchange: "{{ inventory_dir }}/exchange"
guzheng_secrets: "{{ inventory_dir }}/secrets"
guzheng_database_files: "{{ guzheng_secrets }}/database"
guzheng_home: /var/lib/guzheng
guzheng_folder: "{{ guzheng_home }}/{{ guzheng_role }}"
guzheng_config: "{{ guzheng_folder }}/config.yaml"
guzheng_unit: guzheng-{{ guzheng_role }}
guzheng_run: runuser -u guzheng -- guzheng
guzheng_court_option: "{{ '--court' if guzheng_role == 'court' else '' }}"
guzheng_backup: "{{ guzheng_run }} {{ 'court ' if guzheng_role == 'court' else '' }}backup"
guzheng_port: "{{ 18080 if guzheng_role == 'bank' else 18501 }}"
guzheng_node_folder: "{{ guzheng_home }}/node"
guzheng_node_backup: "{{ guzheng_secrets }}/node.gzbackup"
guzheng_backup_key: "{{ inventory_dir }}/keys/backup.pub"
guzheng_has_chain: "{{ (guzheng_exchange ~ '/chain/genesis.json') is file }}"
guzheng_stamps: /var/lib/guzheng-started
guzheng_device_option: "{{ '--device ' ~ guzheng_device | quote if guzheng_device is defined else '' }}"
guzheng_service_metrics: "{{ {'metrics_port': 19100} if guzheng_prometheus else {} }}"
guzheng_node_metrics: "{{ {'metrics_port': 19101} if guzheng_prometheus else {} }}"

guzheng_tls_sites: >-
  {{ [guzheng_pages, guzheng_public | default(''),
      guzheng_calls | default('') if guzheng_role == 'bank' else guzheng_platform]
     | select('match', 'https:') | map('urlsplit', 'hostname') | list }}
guzheng_tls_files: >-
  {{ guzheng_tls_sites | product(['.crt', '.key']) | map('join') | list
     + (['callers.crt'] if guzheng_role == 'bank' and guzheng_calls | default('') is match('https:') else [])
     + ([] if guzheng_platform is not match('https:') else ['filers.crt'] if guzheng_role == 'court' else
        ['court-roots.crt', guzheng_name ~ '.crt', guzheng_name ~ '.key']) }}

guzheng_apps: "{{ groups.apps | default([]) }}"
guzheng_is_pair: "{{ guzheng_apps | length == 2 }}"
guzheng_both_answer: "{{ guzheng_apps | intersect(groups.reached) | length == 2 }}"
guzheng_databases: "{{ groups.databases | default([]) }}"
guzheng_addresses: >-
  {% set found = {} %}{% for host in groups.all %}{% set _ = found.update({host:
  hostvars[host].guzheng_address | default(hostvars[host].ansible_host) | default(host)}) %}{%
  endfor %}{{ found }}
guzheng_database_addresses: "{{ guzheng_databases | map('extract', guzheng_addresses) | list }}"

guzheng_shared: /mnt/guzheng-shared/{{ guzheng_role }}
guzheng_journal: /mnt/guzheng-journal/{{ guzheng_role }}
guzheng_own_keys: /var/lib/guzheng-keys/{{ guzheng_role }}
guzheng_master_keys: "{{ guzheng_shared if guzheng_is_pair else guzheng_own_keys }}"
guzheng_identity_keys: /mnt/guzheng-identity/{{ guzheng_role }}
guzheng_submitted: "{{ guzheng_shared }}/node/sent/submitted"

guzheng_filers: >-
  {{ query('fileglob', guzheng_exchange ~ '/filers/*.vkey') | sort if (guzheng_exchange ~ '/filers') is directory else [] }}
# What must come from the other organisations before the services can be set up, and afterwards.
guzheng_awaited: >-
  {{ [('各法院的 members 目录' if guzheng_role == 'bank' else '银行的 chain 目录')]
     if not guzheng_has_chain else
     ['银行的 filers 目录'] if guzheng_role == 'court' and guzheng_apps and not guzheng_filers else [] }}
guzheng_awaited_later: >-
  {{ ['受理平台的 platform.yaml 文件']
     if guzheng_role == 'bank' and (guzheng_exchange ~ '/platform.yaml') is not file else [] }}

guzheng_wal_password: "{{ lookup('password', guzheng_database_files ~ '/wal-password chars=hexdigits length=48') }}"
