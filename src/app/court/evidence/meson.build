app_sources += files(
  'validate_submitted_filing.c',
  'recheck_pending_evidence.c',
  'evidence_item_check.c',
  'evidence_verifier.c',
  'evidence_verification_results.c',
  'verify_filed_evidence.c',
  'evidence_uploads.c',
  'evidence_verification_report.c',
  'bank_records_proved_by_evidence.c',
  'verification_report_store.c',
)
