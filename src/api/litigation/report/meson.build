api_sources += files(
  'fees_page.c',
  'report_json.c',
  'reports_page.c',
)
