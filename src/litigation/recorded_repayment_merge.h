/* The repayments that a court finds in the records of a sued loan. They are merged with the
 * repayments that the judge has typed in, so that none is deducted twice. Pure. */
#pragma once
#include "litigation/memory_pool.h"
#include "litigation/recalculated_claim.h"

enum { REPAYMENT_KEY_SIZE = 96 };

enum repayment_relation_to_claim {
    REPAYMENT_IN_COMPLAINT, /* the complaint has deducted the repayment */
    REPAYMENT_OMITTED,      /* the complaint has not deducted the repayment (起诉状未计入) */
    REPAYMENT_LATER,        /* repaid after the complaint's calculation date */
    REPAYMENT_UNCOUNTED,    /* the recalculation does not count it as it was recorded */
};
/* Returns the API name, such as "omitted", for how the complaint treats a repayment. */
const char *repayment_relation_name(enum repayment_relation_to_claim relation);
const char *repayment_relation_label(enum repayment_relation_to_claim kind);

/* Why a repayment is uncounted. The numbers are part of its stored key. */
enum repayment_cause {
    REPAYMENT_AS_RECORDED,
    REPAYMENT_REVERSED,
    REPAYMENT_CORRECTED,
    REPAYMENT_MOVED, /* to another note */
    REPAYMENT_REDATED,
    REPAYMENT_SPLIT, /* principal was rebooked as interest */
    REPAYMENT_UNKNOWN_NOTE,
    REPAYMENT_UNREADABLE,
    REPAYMENT_UNCITED, /* the evidence does not show whether the complaint has counted it */
};

enum judge_ruling_on_repayment {
    REPAYMENT_UNDECIDED, /* the judge has yet to decide whether to deduct the repayment */
    REPAYMENT_COUNTED,   /* already deducted from the award, so the judge need not decide */
    REPAYMENT_ADOPTED,
    REPAYMENT_DECLINED,
    REPAYMENT_CANCELLED, /* the bank changed it promptly, so the judge may but need not decide */
};
/* Returns the API name, such as "adopted", of the judge's decision on a repayment. */
const char *repayment_ruling_name(enum judge_ruling_on_repayment ruling);

/* A repayment as the loan's records show it after corrections, or an uncounted part of one. */
struct recorded_repayment {
    /* A key made of the repayment's record, day and amount. If the day or amount is corrected, the
     * key changes, so the judge's earlier decision on the repayment no longer applies. */
    char                             key[REPAYMENT_KEY_SIZE];
    struct claim_payment             paid;
    enum repayment_relation_to_claim relation;
    enum judge_ruling_on_repayment   ruling;
    const char *reason;              /* why the judge declined to deduct the repayment; else NULL */
    bool        is_entered_by_judge; /* the judge has also typed this repayment into the findings */
    /* It is one of the later repayments that are too small to need a ruling. */
    bool        is_small;
    bool        is_adopted_unasked;
    /* It is dated up to the day of the complaint's balance, but was recorded after the complaint.
     * It is not deducted again, although the balance may lack it. */
    bool        is_admitted_late;
    /* Empty if not disclosed. Only the judge reads the payer. */
    struct bytes channel, payer, number, note;
    /* The parts of one payment (payment_parts.h) share `payment`, and `whole` is their sum. Both
     * are 0 for a payment in one part. */
    size_t       payment;
    struct money whole;
    struct {
        struct recorded_repayment *all;
        size_t                     n;
    } parts; /* only in a joined list, and only if there are several */
    /* The rest is set only for REPAYMENT_UNCOUNTED. */
    enum repayment_cause cause;
    struct date          changed_on; /* the proven day of the bank's act; year 0: there is none */
    bool                 needs_ruling;
    bool is_counted_otherwise; /* the same money is also listed as the bank now books it */
};
struct recorded_repayments {
    struct recorded_repayment *all; /* sorted by day */
    size_t                     n;
};

/* Sets `payment` and `whole`. Parts that the complaint or the bank has treated differently, as by
 * reversing only one, are payments of their own. */
void recorded_repayments_find_payments(struct recorded_repayments *recorded,
                                       struct memory_pool         *pool);
/* Whether people see the repayment together with an earlier one of the list. Rulings are stored
 * part by part, and parts with different rulings are seen apart. */
bool recorded_repayment_is_further_part(const struct recorded_repayments *recorded,
                                        const struct recorded_repayment  *r);
/* Returns a list in the pool with each payment once, under its first part's key. */
struct recorded_repayments recorded_repayments_join(const struct recorded_repayments *recorded,
                                                    struct memory_pool               *pool);

/* Marks the repayments that the complaint lacks as small, if they total at most 1.00 yuan. Those
 * from a decision's day on (year 0: there is none) are left out, since it cannot allow for them. */
void recorded_repayments_mark_small(struct recorded_repayments *recorded, struct date decided_on);
/* Adopts the small repayments on which the judge has not ruled. Call it before the merge. */
void recorded_repayments_adopt_small(struct recorded_repayments *recorded);
/* Takes those adoptions back, also from the merged *facts. Returns false if there were none. */
bool recorded_repayments_release_small(struct recorded_repayments    *recorded,
                                       struct judge_findings_of_fact *facts);
/* Whether a judgment must wait for the judge's ruling on this repayment. */
bool recorded_repayment_awaits_ruling(const struct recorded_repayment *r);

/* Adds the recorded repayments that the judge has accepted to the judge's findings (*facts). To
 * avoid deducting twice, a repayment that the judge typed in is replaced by the records with the
 * same day and total. Records that do not fit into *facts revert to undecided. */
void repayments_merge_into_judge_findings(struct recorded_repayments    *recorded,
                                          struct judge_findings_of_fact *facts);
/* Whether the loan's records show the payment `paid`: as one record or payment with its day and
 * amount, or as all records of that day together. */
bool recorded_repayments_contain(const struct recorded_repayments *recorded,
                                 struct claim_payment              paid);

/* Whether a payment is adopted as it was first recorded, and not declined as it is now booked. */
bool recorded_repayments_are_doubled(const struct recorded_repayments *recorded);

/* `n` counts payments. A total of uncounted repayments leaves out those that need no ruling. */
struct repayment_total {
    size_t       n;
    struct money amount;
};
struct repayment_total recorded_repayments_total(const struct recorded_repayments *recorded,
                                                 enum repayment_relation_to_claim  relation);

/* Appends the number and total of repayments as Chinese text, such as "2 repayments after filing,
 * 20,000.00 yuan in all". */
enum gz_err repayment_total_append_chinese_text(struct repayment_total           total,
                                                enum repayment_relation_to_claim relation,
                                                struct buf                      *out);
