api_sources += files(
  'enforcement_cases_page.c',
  'property_page.c',
  'court_fees_page.c',
  'recoveries_page.c',
  'suit_report_json.c',
  'report_url_parameters.c',
  'suit_statistics_page.c',
)
