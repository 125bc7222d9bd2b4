app_sources += files(
  'explain_why_principal_is_not_due.c',
  'stored_debtor_letters.c',
  'debtor_letter_delivery_state.c',
  'letter_effect_on_deadlines.c',
  'compose_debtor_letter.c',
  'remind_customers.c',
  'record_debtor_letter_delivery.c',
  'draft_debtor_letters.c',
)
