app_sources += files(
  'audit_log_write_queue.c',
  'audit_search.c',
  'audit_syslog.c',
  'audit_integrity_monitor.c',
  'audit_log_hash_on_chain.c',
  'audit_action_cache.c',
  'refused_request_counts.c',
)
