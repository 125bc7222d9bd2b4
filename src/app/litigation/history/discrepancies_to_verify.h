/* Lists the discrepancies in a loan's history that a person must verify: two sources disagree, or
 * only a manual entry says that a debt is settled. They are derived whenever the history is built;
 * only the reviewer's answers are stored (enter_deadline_event.h). */
#pragma once
#include "base/buf.h"
#include "litigation/docket_to_loan_events.h"

struct loan_history;

enum discrepancy_kind {
    CHECK_DATE_CONFLICT, /* a manually entered date differs from the court's */
    /* Staff entered that a defendant lives abroad, but the court reports a domicile in mainland
     * China. */
    CHECK_DOMICILE,
    CHECK_MONEY_AWAITED, /* enforcement is complete (执行完毕), but not all the money has arrived */
    CHECK_ENFORCEMENT_ENDED, /* only a manual entry says that enforcement is complete */
    CHECK_SETTLED,           /* only a manual entry says that the debt is settled */
    /* The operative part that staff entered differs from the one that the court sent. */
    CHECK_OPERATIVE_PART,
    CHECK_SUM_STOPPED,  /* debt_stop.h */
    CHECK_UPGRADE_STOP, /* only an upgrade has stopped the sum; such suits share one task */
    CHECK_BALANCE,      /* a balance awaits its approval */
    /* The court found that the paper contradicts its data, after staff had entered the part. */
    CHECK_PART_DIFFERS,
    CHECK_REMAINDER,      /* an old judgment is paid, but may have left principal open */
    CHECK_MONEY_EXPECTED, /* a measure should have brought money */
    CHECK_AGREEMENT,      /* an 执行和解 on paper is broken, or leaves a rest to waive */
    CHECK_OTHER_BORROWER, /* app/loan/ledger_conflict.h */
    CHECK_EARLY_SERVICE, /* a publication leaves the effect in doubt, and there is no sum to stop */
    CHECK_CLAIM_PAID,    /* entered_claim.h */
    CHECK_CLAIM_FELL,    /* entered_claim.h; its record is the newest balance */
};
/* One discrepancy or manual entry that a person must verify. An absent text is "". */
struct discrepancy_to_verify {
    enum discrepancy_kind  kind;
    const char            *suit, *record; /* record: the manual entry's evidence number */
    const char            *says;          /* display text with the dates or amounts in question */
    struct date            since;
    struct optional_amount amount; /* for CHECK_MONEY_AWAITED: the amount that has not arrived */
    /* For conflicting dates (CHECK_DATE_CONFLICT): the dates that the court has reported, separated
     * by spaces. NULL for other kinds of item. The field is not stored in the history's cache. */
    const char            *court_dates;
};
/* A reviewer's decision that a manually entered date overrides the dates that the court
 * reported. */
struct manual_date_override {
    const char *entry_record, *overruled_court_dates;
};
struct discrepancies_to_verify {
    struct discrepancy_to_verify *all;
    size_t                        n;
    /* Reviewers' decisions: the manual entries that override the court's docket, and the records
     * that were verified. Neither list is cached. */
    struct {
        struct manual_date_override *all;
        size_t                       n;
    } date_overrides;
    struct identifier_list verified_records;
};

static inline bool discrepancy_needs_reviewer(const struct discrepancy_to_verify *c)
{
    return c->kind == CHECK_ENFORCEMENT_ENDED || c->kind == CHECK_SETTLED ||
           c->kind == CHECK_OPERATIVE_PART || c->kind == CHECK_BALANCE ||
           c->kind == CHECK_OTHER_BORROWER;
}

/* Adds a discrepancy to the loan's history, with a copy of the display text `text`. The item's
 * other strings must live as long as the history. An item that needs a reviewer is skipped if its
 * record is already verified. A failed allocation is reported later by
 * loan_history_check_out_of_memory. */
void discrepancy_add_to_history(struct loan_history *h, struct discrepancy_to_verify item,
                                struct bytes text);
/* Finds an item to verify, or returns NULL. `suit_or_record` is the suit's reference for
 * CHECK_MONEY_AWAITED, and otherwise the manual entry's evidence number. */
const struct discrepancy_to_verify *discrepancy_find_in_history(const struct loan_history *h,
                                                                enum discrepancy_kind      kind,
                                                                const char *suit_or_record);
