app_sources += files(
  'case_balances.c',
  'claim_beside_paper.c',
  'debt_json.c',
  'direct_payments.c',
  'filed_claim.c',
  'loan_debt.c',
  'money_received_for_suit.c',
  'omitted_delay.c',
  'plan_status.c',
  'suit_fees.c',
  'unpaid_bases.c',
  'whole_payments.c',
)
