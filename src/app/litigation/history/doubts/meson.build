app_sources += files(
  'entered_claim.c',
  'record_checks.c',
  'stop_tasks.c',
)
