app_sources += files(
  'suit_board.c',
  'suit_overview.c',
  'suit_standing.c',
)
