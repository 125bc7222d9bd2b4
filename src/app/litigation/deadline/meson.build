app_sources += files(
  'new_business_suspension.c',
  'validate_manual_event.c',
  'calculate_deadline_rows.c',
  'enforcement_progress.c',
  'enter_deadline_event.c',
  'loan_deadlines.c',
  'fee_refund_deadlines.c',
  'screen_expired_rights.c',
)
