node_members: "{{ query('fileglob', guzheng_exchange ~ '/members/*.json') | sort }}"
node_member_file: "{{ guzheng_exchange }}/members/{{ guzheng_name }}.json"
node_backups: /var/backups/guzheng/node
node_settings: >-
  {{ [{'submitted': guzheng_submitted} if guzheng_is_pair else {},
      {'backup_keys': query('file', guzheng_backup_key)} if guzheng_backup_key is file else {},
      guzheng_node_metrics, guzheng_node_settings] | combine }}
