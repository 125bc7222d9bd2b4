/* The room `build` puts the other rooms in order. It has the sources read once, and runs a pass of
 * six calls over them (run_history_pass). It may ask every room before it, and the database for the
 * other loans of a case. A rule belongs here only if it needs another loan's history, or an earlier
 * one of this loan.
 *
 * Suppose that one judgment covers two loans, which owe 60,000 and 40,000 yuan on equal terms, and
 * that the court transfers 10,000. The first pass builds this loan alone, and finds the case. The
 * other loan is built alone too, the money is divided into 6,000 and 4,000, and a second pass
 * settles this loan with its share. A complaint that makes the loan due doubles each pass. */
#pragma once
#include "app/litigation/history/state/history.h"
#include "app/litigation/litigation_context.h"
#include "app/litigation/suit/lazy_loaded_suit.h"
#include "app/loan/loan_claim_calculation.h"

/* Includes uncosigned records. Call it outside transactions and the key lock. May be GZ_ERASED. */
enum gz_err loan_history_read(const struct litigation_context *l, int64_t loan_id,
                              struct date today, struct loan_history **out);

/* Builds the loan's history from its records `f`. If the loan has a repayment plan and `f` omits
 * records that are not cosigned yet, those are loaded too, because a missing payment would make the
 * plan look breached. */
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

struct loan_sources;
/* Builds a history from sources that are at hand, without the other loans of its cases. */
enum gz_err loan_history_of_sources(const struct loan_sources *s, struct loan_history **out);
