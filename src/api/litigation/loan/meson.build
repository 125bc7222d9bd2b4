api_sources += files(
  'personal_data_access_routes.c',
  'loan_export_archive.c',
  'export_requests_json.c',
  'loan_detail_json.c',
  'loan_records_page.c',
  'debtor_letter_json.c',
  'debtor_letters_page.c',
  'record_field_labels.c',
  'ocr_review_page.c',
  'repayment_settlement_view.c',
  'repayment_settlements_page.c',
)
