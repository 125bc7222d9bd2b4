/* The papers of a served suit that a defendant may open in the bank's app. */
#pragma once
#include "app/litigation/filing/served_suit.h"

/* Both append the file. Call them outside of the key gate. GZ_MISSING: the bank does not have it.
 * The complaint is the last one that the court has received. */
enum gz_err served_complaint_read(const struct bank *bank, struct db *db,
                                  const struct served_suit *s, struct buf *out);
enum gz_err served_decision_read(const struct bank *bank, struct db *db,
                                 const struct served_suit *s, struct buf *out);
/* Whether the court has attached a paper to a decision that this defendant may already read. */
bool        served_decision_has_paper(const struct served_suit *s);
