app_sources += files(
  'board_value.c',
  'case_row.c',
  'days_board.c',
  'duty_holder.c',
  'kept_suit.c',
  'look_at_loans.c',
  'record_figures.c',
  'review_queue.c',
  'send_reminders.c',
  'suit_board.c',
  'suit_overview.c',
  'suit_standing.c',
)
