app_sources += files(
  'entered_suit.c',
  'suit_at_court.c',
  'suit_papers.c',
)
