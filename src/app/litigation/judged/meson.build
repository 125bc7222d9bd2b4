app_sources += files(
  'agreement_entry.c',
  'balance_entry.c',
  'correction_entry.c',
  'enter_judgment_details.c',
  'judgment_debt_summary.c',
  'judgment_forms.c',
  'officer_form.c',
  'open_priorities.c',
  'enforcement_requests.c',
  'court_settlement_from_plan.c',
  'parse_operative_part_form.c',
  'print_recovered_payments.c',
)
