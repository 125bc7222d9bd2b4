store_sources += files(
  'table_change_counter.c',
  'pg_cluster_status.c',
  'incremental_backup_position.c',
  'public_statistics.c',
  'first_loan.c',
  'metric_queries.c',
  'work_item_deadline.c',
)
