app_sources += files(
  'consent_agreement_versions.c',
  'consent_grant_and_withdrawal.c',
  'personal_data_request.c',
  'data_subject.c',
  'personal_data_report.c',
  'consent_and_personal_data_pdf.c',
)
