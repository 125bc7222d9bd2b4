app_sources += files(
  'case_import.c',
  'case_import_check.c',
  'case_sheet.c',
  'import_comparison.c',
  'imported_case.c',
  'imported_memos.c',
  'imported_records.c',
  'ledger_assignment.c',
)
