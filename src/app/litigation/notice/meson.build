app_sources += files(
  'kept_letters.c',
  'letter_course.c',
  'letter_effect.c',
  'letter_text.c',
  'send_letter.c',
  'write_letters.c',
)
