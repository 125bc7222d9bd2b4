/* The events that staff have entered by hand (case.event records), decoded.
 *
 * A record can refer to an earlier record in its field "about", in order to replace, revoke,
 * approve or send back that record. Later corrections to single fields of a record are ignored,
 * because they were not validated. */
#pragma once
#include "app/litigation/history/acts/manual_event_forms.h"
#include "app/loan/loan_facts_from_records.h"
#include "base/date.h"
#include "litigation/docket_to_loan_events.h"
#include "litigation/judged/fee_account.h"
#include "store/db/statement.h"

/* Ledgers put the days of a freeze (执保, 财保) into the columns of enforcement. Earlier releases
 * imported such a day as an application for enforcement, and presumed a final judgment from it. */

/* The state of a manual entry. Only a waiver or a change of the loan's status can wait for a
 * reviewer or be sent back. */
enum manual_entry_state {
    ENTERED_IN_FORCE,
    ENTERED_REPLACED,
    ENTERED_REVOKED,
    ENTERED_AWAITS_REVIEW,
    ENTERED_SENT_BACK
};

/* What staff have stated about the amount of a notice, payment or refund. Its text is borrowed. */
struct entered_fee_sum {
    int64_t             fen, overpaid; /* 0: not stated */
    enum fee_kind       kind;
    bool                is_part; /* more of the refund is to come */
    const char         *payment_code;
    enum refund_subject subject;
    bool says_if_part, has_reason; /* The second is the answer to a doubt about the entry. */
};
/* One event that staff have entered manually. An absent text is "". */
struct manual_entry {
    const struct manual_entry_form  *form;
    enum loan_event_kind             kind;
    const char                      *requested_record; /* see manual_entry_requested_record */
    enum discrepancy_resolution_kind review;
    enum manual_entry_state          state;
    struct date                      on; /* absent if it is unknown (unknown_days.h) */
    /* The evidence numbers of this entry, and of its first version before any correction. */
    const char                      *record, *first_record;
    const char *scan_record; /* the evidence number of the record with the scanned proof */
    const char *entered_by, *reason, *suit, *code, *case_no;
    struct optional_amount
        court_fee_charged; /* the fee that the court was charging when this payment was entered */
    struct entered_fee_sum sum;
    /* The evidence number of the record that a reviewer decides on with this entry, if any. */
    const char            *related_record;
    /* The amount that enforcement left unpaid, if this entry is a reviewer's confirmation of it. */
    struct money           shortfall;
    /* The court's dates that a reviewer rejects with this entry, if any. */
    const char            *overruled_court_dates;
    /* For a payment of a court fee, the accounting voucher's number. Correcting the entry keeps the
     * number. */
    const char            *voucher;
    const char   *answered_by /* who revoked or reviewed the entry, or NULL */, *answer_reason;
    const json_t *field_values; /* what staff entered in each field of the form */
    /* What the proof of an appeal's result says (appeal_paper.h), and whether staff have said why
     * they enter another result. */
    enum docket_entry_outcome paper_says;
    bool                      has_result_reason;
};
struct manual_entries {
    struct manual_entry *all; /* a correction comes directly after the entry that it corrects */
    size_t               n;
    json_t *json_owner; /* Owns the JSON objects and strings to which the entries point. */
    struct memory_pool pool;
};

/* Removes each such application and its presumption, so that they give no state and no period. */
void freeze_days_drop_entries(const struct loan_facts *f, struct manual_entries *entries);

/* When the accounting department enters a fee payment, the entry's reason consists of this prefix
 * ("voucher number:") and the voucher number. */
#define FEE_VOUCHER_FRONT "凭证号："
/* A waiver of a refund that states a sum claims that sum from the defendants instead. */
#define FEE_MOVE_TITLE "改向被告追索"
static inline bool manual_entry_moves_fee(const struct manual_entry *e)
{
    return e->kind == EVENT_WAIVED && e->sum.fen > 0;
}
/* Decodes the amount of a fee or refund from the fields of its entry. */
struct entered_fee_sum manual_entry_fee_sum(const json_t *fields);
/* Frees the list. Use with DEFER. */
void                   manual_entries_fini(struct manual_entries *list);
enum gz_err            manual_entries_read(struct db *db, const struct loan_facts *f,
                                           struct manual_entries *out);

#define UNKNOWN_DAY_CODE "day_unknown"
