api_sources += files(
  'filing_batch_totals.c',
  'filed_suit_detail_json.c',
  'filed_suit_list_json.c',
  'filed_suits_page.c',
  'suit_with_status.c',
  'suit_handover_page.c',
  'tasks_after_backup_restore_page.c',
  'suit_draft_review_page.c',
  'dashboard_calendar.c',
  'dashboard_todo_rows.c',
  'dashboard_json.c',
  'today_dashboard_page.c',
)
