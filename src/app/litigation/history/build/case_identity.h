/* Tells which suits are one case, and keeps the index by which they find one another. */
#pragma once
#include "app/litigation/history/state/history.h"
#include "app/litigation/litigation_context.h"
#include "store/litigation/case_number_index.h"

enum gz_err case_identity_of_texts(const struct bank *bank, const char *court, const char *trial,
                                   const char *enforcement, struct case_identity *out);
enum gz_err case_identity_of_suit(const struct bank *bank, const struct loan_history *h,
                                  const struct suit_in_history *suit, struct case_identity *out);
bool        case_identity_has_number(const struct case_identity *id, struct hash number);
bool case_identity_has_same_court(const struct case_identity *a, const struct case_identity *b);
/* Sets *out to the loan's suit with the row's number, or NULL, and *own to its identity. */
enum gz_err case_identity_find_suit(const struct bank *bank, const struct loan_history *h,
                                    const struct case_number_row *row, struct suit_in_history **out,
                                    struct case_identity *own);
/* Makes the index agree with the loan's history. Call this outside a transaction. */
enum gz_err case_identity_update_index(const struct litigation_context *l, int64_t loan_id,
                                       const struct loan_history *h);
/* Makes each suit that is in no shared_case.h, but whose number another loan has, the first loan of
 * a case of its own. Suits that were drafted here and then joined by the court are such suits. */
enum gz_err case_identity_mark_shared(const struct litigation_context *l, int64_t loan_id,
                                      struct loan_history *h);
/* Whether the suit's case has other loans, however they came to be sued. */
bool        case_identity_is_shared(const struct suit_in_history *suit);
