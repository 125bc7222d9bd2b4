app_sources += files(
  'settlement_act.c',
  'settlement_check.c',
  'settlement_plan.c',
)
