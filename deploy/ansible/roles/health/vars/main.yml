health_absent: >-
  {{ (groups.node + guzheng_apps + ([] if health_is_upgrade | default(false) else groups.balancer | default([])))
     | difference(groups.reached) }}
# A gateway behind a balancer answers only through it.
health_has_pages: >-
  {{ not guzheng_awaited and guzheng_pages | default('') is match('https:')
     and ('balancer' in group_names or 'apps' in group_names and not guzheng_is_pair and not guzheng_balancer_addresses) }}
health_options: >-
  {{ ['--patience', guzheng_patience | string]
     + (['--node', guzheng_node_folder ~ '/node.yaml'] if 'node' in group_names else [])
     + (['--service', guzheng_config] if 'apps' in group_names and not guzheng_awaited else [])
     + (['--pages', guzheng_pages] if health_has_pages else [])
     + (['--without-node'] if groups.node | first in health_absent else [])
     + (['--restored'] if old_is_off_by is defined else []) }}
health_reports: >-
  {{ ansible_play_hosts | map('extract', hostvars, 'health_seen') | selectattr('stdout', 'defined')
     | map(attribute='stdout') | map('from_json') }}
health_faults: "{{ health_reports | map(attribute='faults') | flatten }}"
health_warnings: >-
  {{ health_reports | map(attribute='warnings') | flatten
     + (['! 控制机上没有节点的备份：请按《生产部署》生成 keys/backup.pub，再执行 configure.yml']
        if guzheng_has_chain and guzheng_node_backup is not file else []) }}
health_missing: "{{ guzheng_awaited + guzheng_awaited_later }}"
