app_sources += files(
  'loan_settlement.c',
  'settlement_act.c',
  'settlement_check.c',
  'settlement_plan.c',
)
