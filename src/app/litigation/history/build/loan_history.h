/* Builds a loan's history (history.h) from its records, manual entries and court dockets. */
#pragma once
#include "app/litigation/history/state/history.h"
#include "app/litigation/litigation_context.h"
#include "app/litigation/suit/lazy_loaded_suit.h"
#include "app/loan/loan_claim_calculation.h"

/* Includes uncosigned records. Call it outside transactions and the key lock. May be GZ_ERASED. */
enum gz_err loan_history_read(const struct litigation_context *l, int64_t loan_id,
                              struct date today, struct loan_history **out);

enum gz_err loan_history_build_from_records(const struct litigation_context *l,
                                            const struct loan_facts *f, struct date today,
                                            struct loan_history **out);
/* Builds a loan's history from its loaded suit `s` or its records `f`. One of them may be NULL. */
enum gz_err loan_history_build_for_suit(const struct litigation_context *l, struct loaded_suit *s,
                                        const struct loan_facts *f, struct date today,
                                        struct loan_history **out);
/* Builds the history as of claim `c`'s calculation day, including records not yet cosigned. */
enum gz_err loan_history_build_for_claim(const struct litigation_context *l, struct loaded_suit *s,
                                         const struct loan_facts *f, const struct loan_claim *c,
                                         struct loan_history **out);

/* Builds a history without asking the other loans (finished_suits.h). */
enum gz_err loan_history_build_unasked(const struct litigation_context *l, int64_t loan_id,
                                       struct shared_cases *cases, struct date today,
                                       struct loan_history **out);

/* Builds a history as if its suits had no other loans. */
enum gz_err loan_history_build_alone(const struct litigation_context *l, const struct loan_facts *f,
                                     struct date today, struct loan_history **out);
/* Builds the history of another loan of a case that `sibling` has already read and divided.
 * That costs one history, where the first of n loans costs n + 2. `suit` may be NULL. */
enum gz_err loan_history_build_beside(const struct litigation_context *l, struct loaded_suit *suit,
                                      const struct loan_facts   *f,
                                      const struct loan_history *sibling,
                                      struct loan_history      **out);
