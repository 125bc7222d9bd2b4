app_sources += files(
  'hand_in.c',
  'loan_sources.c',
  'manual_entries.c',
  'manual_event_forms.c',
  'repayment_settlement_store.c',
  'staff_judgment_entries.c',
  'stored_papers.c',
  'told_debt.c',
)
