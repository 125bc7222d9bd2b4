/* Handles a certificate of a bank record that a defendant saved earlier and now submits as
 * evidence. The court adds the certified entry to its records of the loan, and keeps it even if he
 * withdraws the exhibit. */
#pragma once
#include "app/court/filing/decoded_suit.h"

/* Verifies a defendant's certificate, and appends what it proves, encrypted for storing, to
 * *ciphertext. Appends nothing if the court already knows all of it. Call outside a transaction.
 * GZ_MALFORMED and GZ_BUSY come with a message for the defendant in *why. */
enum gz_err defendant_certificate_verify_and_encrypt(const struct decoded_suit *c,
                                                     struct bytes               certificate,
                                                     struct buf *ciphertext, struct buf *why);
/* Stores the encrypted data that defendant_certificate_verify_and_encrypt has produced, and marks
 * the suit as changed. Call inside a transaction. */
enum gz_err defendant_certificate_store_log_entry(const struct court_staff_context *d,
                                                  struct filing_row *suit, struct bytes ciphertext);
