/* Receives a ZIP in which the bank sends the court the evidence certificates for all records of a
 * loan in dispute (POST /v1/records). Unlike a filing, the ZIP gets no receipt and may be sent
 * again. */
#pragma once
#include "app/court/court_staff_context.h"
#include "litigation/loan/record_completeness_check.h"

struct loan_records_zip_import_result {
    int64_t                          suit_id;
    struct loan_records_completeness completeness;
    struct loan_record_groups        matters;
};
/* Verifies and stores the bank's ZIP of certificates for a sued loan. `suit_reference` names a suit
 * of d->filer, who has uploaded the ZIP. Nothing is stored if the ZIP is refused or adds nothing.
 * Call outside a transaction.
 * Each refusal comes with a message in *why. GZ_MISSING: there is no such suit, or the court
 * accepts no records. GZ_CONFLICT: the suit is decided or has ended. GZ_MALFORMED: *why names each
 * error. GZ_BUSY: the court's copy of the log still lacks an entry. */
enum gz_err loan_records_zip_verify_and_store(const struct court_staff_context *d,
                                              struct bytes suit_reference, const struct hash *zip,
                                              struct loan_records_zip_import_result *out,
                                              struct buf                            *why);
