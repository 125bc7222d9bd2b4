app_sources += files(
  'loan_history_json.c',
)
