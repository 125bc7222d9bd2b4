api_sources += files(
  'alarm_control.c',
)
