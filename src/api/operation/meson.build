api_sources += files(
  'alarm_control.c',
  'alarms_page.c',
  'indicator_words.c',
  'backup_route.c',
)
