app_sources += files(
  'correct_suit.c',
  'balance_changes.c',
  'collateral_form.c',
  'suit_correction_builder.c',
  'suit_correction_forms.c',
  'correction_history.c',
  'evidence_changes.c',
  'next_draft_preview.c',
  'suit_changes_since_draft.c',
  'loan_snapshot_diff.c',
  'unfounded_statements.c',
)
