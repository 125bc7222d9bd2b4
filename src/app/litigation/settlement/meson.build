app_sources += files(
  'payments_alleged_by_defendants.c',
  'misjudged_repayment_plan.c',
  'settlement_offer_actions.c',
  'settlement_refresh.c',
  'settlement_repayment_plan.c',
)
