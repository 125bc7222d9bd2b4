app_sources += files(
  'entered_claim.c',
  'property_tasks.c',
  'record_checks.c',
  'stop_tasks.c',
)
