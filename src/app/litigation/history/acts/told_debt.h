/* What the bank has told the enforcing court about a debt: the newest application for enforcement
 * or statement of payments (履行情况说明) that the court has received. Amounts are in fen. */
#pragma once
#include <jansson.h>

#include "app/litigation/litigation_context.h"
#include "litigation/dated_sum.h"
#include "litigation/memory_pool.h"

#define STATEMENT_KIND "enforcement_statement"

/* How much is left of a case's debt. Motions store these numbers. */
enum debt_standing {
    DEBT_IS_OPEN = 0,
    DEBT_IS_COVERED = 1, /* Payments cover the calculated sum, but more may be owed. */
    DEBT_IS_PAID = 2     /* The bank would also have its freezes lifted (finished_suits.h). */
};

struct told_debt {
    int64_t            drafted_ms;  /* 0 if the court has no paper that was drafted here */
    const char        *contract_no; /* of the loan that has the paper */
    enum debt_standing standing;
    /* The payments to the bank itself that the paper allows for (direct_payments.h). */
    struct dated_sums  payments;
    /* An earlier release drafted the application. It has no such list, and was calculated by other
     * rules. The totals are those of its sheets that were not provisional. */
    bool               is_from_earlier_release;
    struct {
        struct told_total {
            const char *head; /* names the contract, if the case has several loans */
            int64_t     total;
        }     *all;
        size_t n;
    } sheets;
};

struct told_loan {
    const char *suit, *contract_no;
};
/* Replaces *out if the court has a newer paper of this suit. Call it outside the key lock. */
enum gz_err told_debt_read_newer(const struct litigation_context *l, struct told_loan loan,
                                 struct memory_pool *pool, struct told_debt *out);
/* Notes in a motion's text what the motion tells the court. */
enum gz_err told_debt_note(json_t *motion_text, enum debt_standing standing,
                           struct dated_sums payments);
/* Returns the total of the contract's sheet, or -1 if there is none. */
int64_t     told_debt_total_of(const struct told_debt *told, const char *contract_no);
