service_is_source: "{{ inventory_hostname == service_source }}"
service_node: "{{ groups.node | first }}"
service_stamp_file: "{{ guzheng_home }}/{{ guzheng_role }}.started"
# What `guzheng pair` last said. It prints nothing if it cannot ask the database.
service_state: >-
  {{ service_lease.stdout | from_json if service_lease.stdout else {'role': 'none', 'active': none, 'standby': none} }}
service_is_alone: >-
  {{ service_state.role != 'standby' and not [service_state.active, service_state.standby] | select
     | selectattr('is_alive') | rejectattr('is_this_machine') | list }}
# The settings of this machine as an archive in Base64, whose bytes depend on their contents alone.
service_pack: |
  set -o pipefail
  { {{ guzheng_run }} pair --config {{ guzheng_config }} --files && find {{ guzheng_home }} -maxdepth 2 -path '*/database/root.pem'; } |
    grep '^/var/lib/guzheng' |
    tar -cPf - --sort=name --mtime=@0 --verbatim-files-from -T - | gzip -n | base64
service_unpack: runuser -u guzheng -- sh -c 'umask 077 && base64 -d | tar -xzPpmf - --recursive-unlink'

service_init_options:
  bank: >-
    {{ ['--backups', 'none']
       + (['--calls', guzheng_calls] if guzheng_calls is defined else [])
       + (['--customers', guzheng_public] if guzheng_public is defined else []) }}
  court: >-
    {{ ['--filer'] | product(query('file', *guzheng_filers)) | flatten
       + ['--court'] | product(guzheng_courts | default({}) | dictsort | map('join', '=')) | flatten
       + (['--case-system', guzheng_case_system, '--case-system-key', guzheng_own_keys ~ '/case-system.key']
          if guzheng_case_system is defined else []) }}

service_audit_socket: /run/guzheng-audit.sock
service_keys: "{{ inventory_dir }}/keys"
service_platform_file: "{{ guzheng_exchange }}/platform.yaml"
# Each group applies when its condition holds. The inventory's guzheng_settings come last.
service_setting_groups:
  - when: true
    settings:
      master_key: "{{ guzheng_master_keys }}/master.key"
      identity_master_key: "{{ guzheng_identity_keys }}/identity-master.key"
      journal_folder: "{{ guzheng_journal }}"
      backup_folder: "{{ guzheng_journal }}-backups"
      backup_keys: "{{ query('file', guzheng_backup_key) }}"
      keeper_keys: "{{ query('file', service_keys ~ '/keeper1.pub', service_keys ~ '/keeper2.pub') }}"
  - when: "{{ guzheng_is_pair }}"
    settings:
      shared_folder: "{{ guzheng_shared }}"
      submitted: "{{ guzheng_submitted }}"
      database: "{{ guzheng_shared }}/{{ guzheng_role }}.sqlite"
  - when: "{{ guzheng_databases | length > 0 }}"
    settings:
      database_url: >-
        postgresql://guzheng@{{ guzheng_database_addresses | join(',') }}/guzheng?sslmode=verify-full&sslrootcert={{
        guzheng_home }}/database/root.pem
      database_password_file: "{{ guzheng_home }}/database/password"
  - when: "{{ guzheng_object_store is defined }}"
    settings:
      object_store_url: "{{ guzheng_object_store | default('') }}"
      object_store_key_file: "{{ guzheng_own_keys }}/object-store.key"
  - when: "{{ (guzheng_secrets ~ '/object-store.crt') is file }}"
    settings:
      object_store_roots: "{{ guzheng_own_keys }}/object-store.crt"
  - when: "{{ guzheng_log_server is defined }}"
    settings:
      audit_syslog: "{{ service_audit_socket }}"
  - when: "{{ guzheng_role == 'court' }}"
    settings:
      filers: >-
        {{ query('file', *guzheng_filers) | map('to_json') | map('regex_replace', '^', 'key: ') | map('from_yaml') }}
  - when: "{{ guzheng_role == 'court' and guzheng_public is defined }}"
    settings:
      party_port: 18503
      party_url: "{{ guzheng_public | default('') }}/party"
  # That file comes from another organisation, so only its keys are used.
  - when: "{{ guzheng_role == 'bank' and service_platform_file is file }}"
    settings:
      court_url: "{{ 'http://127.0.0.1:8700' if guzheng_platform is match('https:') else guzheng_platform }}"
      court_base: "{{ guzheng_platform }}"
      court_key: http.pem
      court_http_keys: "{{ service_platform.court_http_keys | default([]) }}"
      court_receipt_keys: "{{ service_platform.court_receipt_keys | default([]) }}"
service_platform: "{{ lookup('file', service_platform_file) | from_yaml if service_platform_file is file else {} }}"
service_settings: >-
  {{ service_setting_groups | selectattr('when') | map(attribute='settings') | combine | combine(guzheng_service_metrics, guzheng_settings) }}
