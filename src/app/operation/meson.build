app_sources += files(
  'journal.c',
  'journal_file.c',
  'journal_lay.c',
  'journal_sender.c',
  'journal_state.c',
  'alarm_message.c',
  'alarm_message_text.c',
  'indicators.c',
  'kept_json.c',
  'report_daily.c',
  'report_record.c',
  'report_tally.c',
)
