app_sources += files(
  'entered_claim.c',
  'history_doubts.c',
  'payment_tasks.c',
  'property_tasks.c',
  'record_checks.c',
  'stop_tasks.c',
)
