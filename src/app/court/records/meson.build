app_sources += files(
  'verified_loan_log_entries.c',
  'sued_loan_records.c',
  'defendant_saved_certificate.c',
  'receive_loan_records_zip.c',
)
