/* A loan that a later sheet of its sub-branch lacks may have been settled since. The list summaries
 * keep the days by which that is found. */
#pragma once
#include <jansson.h>

#include "app/loan/loan_facts_from_records.h"
#include "base/buf.h"
#include "store/people/loan_branch.h"

/* The days of a loan's newest imported balance, and of its newest from any source. Both are 0 if no
 * sheet has brought one. */
struct sheet_days {
    int32_t imported, newest;
};
void              sheet_days_put(const struct loan_facts *f, json_t *summary);
/* Takes them out of the summary, which may be NULL. */
struct sheet_days sheet_days_take(json_t *summary);

/* `latest` gathers the day of each sub-branch's latest sheet. It borrows `lent_by`. */
enum gz_err sheet_days_note(struct buf *latest, const struct loan_branch *lent_by,
                            struct sheet_days days);
bool        sheet_days_are_left_out(const struct buf *latest, const struct loan_branch *lent_by,
                                    struct sheet_days days);
