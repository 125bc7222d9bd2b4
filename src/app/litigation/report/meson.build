app_sources += files(
  'enter_fee.c',
  'report_lines.c',
  'reported_suits.c',
)
