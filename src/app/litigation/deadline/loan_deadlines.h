/* Loads a loan together with its deadlines and the related events that staff have entered by
 * hand. */
#pragma once
#include "app/litigation/history/acts/manual_entries.h"
#include "app/litigation/litigation_context.h"
#include "app/litigation/suit/lazy_loaded_suit.h"
#include "app/loan/loan_facts_from_records.h"
#include "compliance/permission_table.h"
#include "app/litigation/deadline/calculate_loan_deadlines.h"

struct loan_deadlines {
    struct loan_facts     facts;
    struct date           today;
    struct loan_history  *history;
    struct manual_entries manual_entries;
    struct deadline_rows  rows;
};
/* Frees the loan's data and deadlines. Use with DEFER. */
void        loan_deadlines_fini(struct loan_deadlines *d);
/* Loads a loan with its deadlines and manual entries. Call it outside a transaction and without
 * holding the lock on the encryption keys (key_gate.h). GZ_MISSING: the loan does not exist or is
 * outside the user's access scope. `who` is NULL if the caller has checked that already. */
enum gz_err loan_deadlines_read(const struct litigation_context *l,
                                const struct permission_request *who, int64_t matter_id,
                                struct date today, struct loan_deadlines *out);

/* Like loan_deadlines_read, but reuses `suit`, a suit of this loan that the caller has loaded. */
enum gz_err loan_deadlines_read_using_loaded_suit(const struct litigation_context *l,
                                                  const struct permission_request *who,
                                                  int64_t matter_id, struct loaded_suit *suit,
                                                  struct date today, struct loan_deadlines *out);

/* Returns the manual entry with this evidence number, or NULL. The result is borrowed. */
const struct manual_entry *loan_deadlines_find_manual_entry(const struct loan_deadlines *d,
                                                            const char                  *record_id);
