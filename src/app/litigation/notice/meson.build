app_sources += files(
  'acceleration_notice_hint.c',
  'stored_debtor_letters.c',
  'debtor_letter_delivery_state.c',
  'letter_deadline_effect.c',
  'compose_debtor_letter.c',
  'remind_customers.c',
  'record_debtor_letter_delivery.c',
  'draft_debtor_letters.c',
)
