app_sources += files(
  'case_property.c',
  'debt_stop.c',
  'history.c',
  'loan_party_lookup.c',
  'member_json.c',
  'upgrade_mark.c',
)
