app_sources += files(
  'delivered_call.c',
  'kept_letters.c',
  'letter_course.c',
  'letter_effect.c',
  'letter_text.c',
  'remind_customers.c',
  'send_letter.c',
  'write_letters.c',
)
