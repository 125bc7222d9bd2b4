/* The names and numbers by which a loan is found: those of its contracts and notes, and those of
 * its parties (loan_parties.h). So a loan's origin makes no difference, a correction counts, and
 * somebody who was entered by mistake finds nothing. */
#pragma once
#include "app/litigation/suit/loan_obligations.h"
#include "compliance/masking.h"

struct sought_value {
    struct bytes text;
    const char  *label; /* "" for a party's own name */
    enum mask    mask;  /* how a result shows it */
    bool         is_name;
    struct bytes role, holder; /* of a party other than the borrower, or empty */
    /* The record and its field that have the text. If none has it, `record` is empty, and `field`
     * is the text's place in the list of parties, such as 2/phone. */
    struct bytes record;
    const char  *field;
};
/* If several match, the first is shown. They borrow from the loan's records. */
struct sought_values {
    struct sought_value    *all;
    size_t                  n;
    struct loan_obligations parties;
};
void        sought_values_fini(struct sought_values *values); /* Use with DEFER. */
/* *out must start as {0}. Call it outside a transaction and the lock against key changes. */
enum gz_err sought_values_read(const struct bank *bank, struct db *db, const struct loan_facts *f,
                               struct sought_values *out);
/* Appends a text such as 保证人李四，电话 154****7788. */
enum gz_err sought_value_describe(const struct sought_value *v, struct buf *out);
