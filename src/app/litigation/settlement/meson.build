app_sources += files(
  'payments_alleged_by_defendants.c',
  'documents_sent_on_misjudged_plan.c',
  'settlement_offer_actions.c',
  'refresh_settlement_status.c',
  'settlement_repayment_plan.c',
)
