/* A copy of the filed suits that a person may see, joined from the two boards. Reports are computed
 * from the copy, so that the boards are locked only briefly. */
#pragma once
#include "app/litigation/board/suit_board.h"

enum report_axis { REPORT_MONTH, REPORT_BRANCH, REPORT_OFFICER, REPORT_COURT, REPORT_AXES };

/* Two officers, or sub-branches of two lenders, may share a name, but never a key. */
struct report_group {
    const char *key, *name;
};
/* Texts are "" when unknown. */
struct reported_suit {
    const char         *reference, *loan, *borrower, *contract_no, *case_number, *payment_code;
    const char         *voucher;    /* of a fee that is on its way */
    bool                is_entered; /* it was never drafted here, so it has no page */
    struct report_group groups[REPORT_AXES];
    struct suit_figures figures;
};
struct reported_suits {
    struct reported_suit **all;
    size_t                 n;
    struct pool            pool;
};
void reported_suits_fini(struct reported_suits *s); /* for DEFER; wipes */

struct report_source {
    struct suit_board   *board;
    struct days_board   *days;
    const struct permit *who;
    struct date          today;
    bool (*is_wanted)(const void *ctx, const struct suit_figures *f); /* f lacks the claim */
    const void *ctx;
};
enum gz_err reported_suits_read(const struct report_source *from, struct reported_suits *out);
