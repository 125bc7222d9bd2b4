app_sources += files(
  'complaint_evidence_comparison.c',
  'compare_claim_amounts.c',
  'compare_notice_delivery.c',
  'compare_party_identities.c',
  'compare_repayment_records.c',
  'compare_contract_signers.c',
  'compare_contract_terms.c',
  'repayment_review_update.c',
  'repayment_review.c',
  'suit_evidence_comparison.c',
  'uncounted_repayments.c',
)
