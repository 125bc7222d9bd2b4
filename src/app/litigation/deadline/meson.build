app_sources += files(
  'loan_work_during_business_suspension.c',
  'repeated_entry.c',
  'validate_manual_event.c',
  'calculate_loan_deadlines.c',
  'earliest_deadlines.c',
  'enforcement_progress.c',
  'enter_deadline_event.c',
  'entered_appeal_paper.c',
  'loan_deadlines.c',
  'fee_refund_deadlines.c',
  'screen_suit_for_expired_rights.c',
)
