app_sources += files(
  'verified_loan_log_entries.c',
  'sued_loan_records.c',
  'certificate_submitted_by_defendant.c',
  'receive_loan_records_zip.c',
)
