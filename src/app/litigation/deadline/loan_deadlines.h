/* One loan with its last days and all that people have entered about them, for whoever shows or
 * adds to them. */
#pragma once
#include "app/litigation/history/entered_events.h"
#include "app/litigation/litigation.h"
#include "app/loan/loan_facts.h"
#include "compliance/permission.h"
#include "app/litigation/deadline/deadline_rows.h"

struct loan_deadlines {
    struct loan_facts      facts;
    struct date            today;
    struct loan_history   *history;
    struct entered_entries entries;
    struct deadline_rows   rows;
};
void        loan_deadlines_fini(struct loan_deadlines *d); /* for DEFER */
/* Outside of a transaction and of the key gate. GZ_MISSING: there is none, or he does not reach it.
 */
enum gz_err loan_deadlines_read(const struct litigation *l, const struct permit *who,
                                int64_t matter_id, struct date today, struct loan_deadlines *out);
/* The same for a caller that has one of the loan's suits open, which is then not read again. */
enum gz_err loan_deadlines_of_suit(const struct litigation *l, const struct permit *who,
                                   int64_t matter_id, struct loaded_suit *open, struct date today,
                                   struct loan_deadlines *out);
/* Borrowed. NULL: no entry has this evidence number. */
const struct entered_entry *loan_deadlines_entry(const struct loan_deadlines *d,
                                                 const char                  *record);
