app_sources += files(
  'court_reported_appeal.c',
  'docket_date_conflicts.c',
  'docket_to_history_events.c',
  'fee_entries.c',
  'history_gather.c',
  'liable_parties_and_collateral.c',
  'manual_loan_events.c',
  'named_in_orders.c',
  'property_entries.c',
  'record_events.c',
  'stored_things.c',
  'suit_details.c',
)
