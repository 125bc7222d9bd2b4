/* The documents of a served suit that a defendant may open in the bank's app. */
#pragma once
#include "app/litigation/filing/suit_served_on_defendant.h"

/* served_complaint_read_pdf appends to `out` the last version of the complaint that the court
 * received. served_decision_read_pdf appends the court's decision or, unless `sm3` is NULL, that
 * further paper of it. The caller must not hold the lock on the encryption keys (bank->gate).
 * GZ_MISSING: the bank does not have the file. */
enum gz_err served_complaint_read_pdf(const struct bank *bank, struct db *db,
                                      const struct suit_served_on_defendant *s, struct buf *out);
enum gz_err served_decision_read_pdf(const struct bank *bank, struct db *db,
                                     const struct suit_served_on_defendant *s, const char *sm3,
                                     struct buf *out);
/* Returns true if the court has attached a document to a decision that this defendant may already
 * read. */
bool        served_decision_has_document(const struct suit_served_on_defendant *s);
