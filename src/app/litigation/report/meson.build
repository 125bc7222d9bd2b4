app_sources += files(
  'enter_court_fee_payment.c',
  'events_for_debt_recovery_report.c',
  'debt_recovery_report.c',
  'property_report.c',
  'shown_property.c',
  'suit_report_totals.c',
  'suit_snapshot_for_reports.c',
)
