api_sources += files(
  'correction_acts.c',
  'correction_page.c',
  'demand_acts.c',
  'motion_json.c',
  'motion_page.c',
  'seal_page.c',
  'settings_page.c',
  'suit_archive.c',
  'suit_now.c',
  'suit_page.c',
  'suit_view.c',
)
