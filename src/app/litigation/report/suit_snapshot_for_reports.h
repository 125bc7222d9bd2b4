/* A copy of the data of all filed suits that a user may see, taken from the caches of suits and of
 * deadlines. Reports are computed from the copy, so that those caches are locked only briefly. */
#pragma once
#include "app/litigation/lists/suit_list_cache.h"

enum report_grouping {
    REPORT_MONTH,
    REPORT_BRANCH,
    REPORT_OFFICER,
    REPORT_COURT,
    REPORT_GROUPINGS_N
};

/* The days that a report covers, including the first and the last. */
struct report_period {
    struct date from, to;
};

/* A group of suits in a report, with a unique key and a display name. Two officers, or sub-branches
 * of two lenders, may share a name, but never a key. */
struct report_group_key_and_name {
    const char *key, *name;
};
/* The counts of today's cases that a suit belongs to. */
struct open_case_counts {
    bool is_open, is_uncounted, is_stopped;
};
/* One filed suit as reports see it. Its strings are "" when unknown. A snapshot with payments
 * also has an entry without a reference for each loan's unsued receipts. */
struct suit_report_entry {
    const char         *reference, *loan, *borrower, *contract_no, *case_number, *payment_code;
    /* The voucher number of a fee payment that the court has not confirmed. */
    const char         *voucher;
    struct noticed_fees fee_noticed; /* only the open notices */
    /* The progress of enforcing the suit's judgment, as JSON text. */
    const char         *enforcement;
    /* The suit was not drafted in this system, and is known only from events that staff have
     * entered. */
    bool                is_manually_entered;
    struct report_group_key_and_name groups[REPORT_GROUPINGS_N];
    struct suit_figures              figures;
    /* The IDs of the suit and its officer. */
    int64_t                          id, officer_id;
    /* The money received and the court fees paid. Both are copied only if the query sets
     * `with_payments`. */
    struct suit_recovered_payments   receipts;
    struct dated_sums       fee_payments; /* the court fee payments that staff have entered */
    struct dated_sums       other_fees, refunds;
    struct debt_adjustments adjustments; /* copied with the payments */
    struct ledger_cash      ledger;      /* likewise */
    struct dated_sums       book_falls;  /* likewise */
    struct {
        struct report_period *all; /* `to` is absent if it has no end */
        size_t                n;
    } untold; /* likewise: the spans of settle/unknown_cash.h */
    struct date             written_off_on;
    /* Set with the payments. Of a case's open loans, only one is in each count. */
    struct open_case_counts counts;
    const char             *case_key; /* NULL unless the suit is open and shares its case */
    bool                    is_further_loan;
};
struct suit_report_snapshot {
    struct suit_report_entry **all;
    size_t                     n;
    struct memory_pool         pool;
    size_t                     undated_n; /* the suits that no period counts, wanted or not */
};
void suit_report_snapshot_fini(
    struct suit_report_snapshot *s); /* Wipes and frees; use with DEFER. */

struct suit_report_query {
    struct suit_list_cache          *suit_cache;
    struct deadline_cache           *deadlines;
    const struct permission_request *who;
    struct date                      today;
    /* Returns whether a suit goes into the report. The claimed amount in `f` is not filled in
     * yet. */
    bool (*is_wanted)(const void *ctx, const struct suit_figures *f);
    const void *ctx;
    bool        with_payments;
    /* If set, this chooses the suits in place of is_wanted. */
    bool (*is_named)(const void *ctx, const char *reference);
};
enum gz_err               suit_report_snapshot_read(const struct suit_report_query *from,
                                                    struct suit_report_snapshot    *out);
/* Returns the suit with this reference, or NULL. */
struct suit_report_entry *suit_report_snapshot_find(const struct suit_report_snapshot *s,
                                                    const char                        *reference);
