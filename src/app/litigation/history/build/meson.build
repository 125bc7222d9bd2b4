app_sources += files(
  'case_identity.c',
  'earlier_history.c',
  'enforcement_news.c',
  'finished_suits.c',
  'loan_history.c',
  'shared_case.c',
  'shared_case_money.c',
)
