app_sources += files(
  'journal.c',
  'journal_file.c',
  'journal_lay.c',
  'journal_sender.c',
  'journal_state.c',
)
