database_number: "{{ guzheng_databases.index(inventory_hostname) + 1 }}"
database_folder: /var/lib/postgresql/guzheng
# restore.yml leaves this archive when the whole database is lost.
database_restored: "{{ guzheng_secrets }}/postgres-data.tar"
# After an interrupted run the first host has the data, and must still start before the others.
database_is_restored: >-
  {{ database_restored is file
     and (database_survivors == guzheng_databases[:1] or old_is_off_by is defined and not database_survivors) }}
database_hosts: "{{ guzheng_databases | map('extract', hostvars) }}"
database_survivors: "{{ database_hosts | selectattr('database_has_data') | map(attribute='inventory_hostname') }}"
database_psql: runuser -l postgres -c 'psql -XqAt -v ON_ERROR_STOP=1'
database_ctl: patronictl -c /etc/patroni/config.yml
