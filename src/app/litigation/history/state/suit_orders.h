/* What a loan's history holds about a suit's decision: its papers, its orders, the confirmed
 * balances, and all that its debt is calculated from (loan_debt.h). Amounts are in fen. */
#pragma once
#include "app/litigation/history/acts/staff_judgment_entries.h"
#include "app/litigation/history/state/stop_causes.h"
#include "app/litigation/history/state/suit_money.h"
#include "litigation/judged/bookings.h"
#include "litigation/judged/continued_claim.h"
#include "litigation/judged/debt_restart.h"
#include "litigation/judged/judged_sums.h"
#include "litigation/judged/judgment_debt.h"
#include "litigation/loan/balance_verdict.h"
#include "litigation/loan/loan_remainder.h"
#include "litigation/loan_event.h"

/* What the loan's records add to the verdicts on a suit's balances (case_balances.h). */
struct ledger_facts {
    struct dated_sums bookings_out; /* the days of write-offs and sales, without amounts */
    struct dated_sums waivers;
};
/* See judged_contract.h. */
struct judged_contract {
    enum claim_payment_allocation_rule allocation;
    struct judged_sums                 judged;
    const struct continued_claim      *claim; /* NULL: the part has its own periods */
    /* The rest is not cached. */
    struct sued_notes                  complaint;    /* with the loan's later terms */
    bool                               awards_books; /* The sums are the notes' balances. */
};

struct confirmed_balance {
    /* The entry's related record is the operative part of its time. `approval` is NULL until it is
     * given. */
    const struct judgment_entry *entry, *approval;
    struct debt_restart          restart;
    const char                  *rate_text, *compound_text;
    bool                         is_unreadable; /* a named rate cannot be parsed */
    /* A ledger left these open. What is unknown does not run, and the bank reserves it. */
    bool                         lacks_rate, lacks_compound_rate, lacks_rule_of_delay;
    struct date interest_stopped_on; /* The ledger has added no interest since this day. */
    int64_t     total;
};
struct judged_debt_inputs {
    struct judgment_debt_terms terms; /* derived from the operative part */
    bool is_unreadable; /* a stored rate cannot be parsed, so the debt cannot be calculated */
    /* The appeal's paper contradicts 维持原判, and no reviewer has found it harmless. A balance
     * ends the stop, but does not bring back the first judgment's days. */
    bool is_upholding_contradicted;
    /* The payments that reduce the debt, sorted by the day from which each does. */
    struct dated_sums       recoveries;
    /* For each of the recoveries, the payer's party identifier; empty if the payer is unknown. */
    struct identifier_list  payers;
    struct payment_targets  targets; /* one for each of the recoveries */
    struct debt_stops       stops;   /* in a complete history, only those that are not answered */
    struct debt_adjustments adjustments;
    /* The newest balance that counts, from which the calculation starts again, or NULL. */
    const struct confirmed_balance *balance;
    struct balance_series           balances; /* also those that are passed over */
    struct ledger_facts             ledger;
    struct judged_contract          contract;
};

/* What a suit's history holds about the principal that its judgment has left open
 * (judgment_remainder.h). Amounts are in fen, and a date in the year 0 is absent. */

struct remainder_state {
    /* What is still owed under the contract and claimed by no later suit. Only these are cached. */
    int64_t     principal, next_amount;
    struct date next_due, overdue_since;

    struct identifier_list notes;        /* the loan notes that the suit claimed */
    struct identifier_list judged_notes; /* the keys of their judged parts */
    struct loan_remainder *terms;        /* NULL if the remainder cannot be calculated */
    /* For each of the loan's records, what it has repaid of the remainder; may be NULL. */
    struct loan_sums      *repaid;
};

struct booked_payments {
    /* The received payments, the repayments before them and the reversed ones, sorted by day. */
    struct bookings   all;
    /* Without a known complaint, the first has the payments before the filing. */
    struct placements of_complaint, of_amendment;
};

/* The time allowed for payment under the current decision, as the court has reported it. */
struct court_payment_period {
    bool                 has_days;
    int                  days;
    struct date          effective_on, pay_by;
    /* The payment period as text: the number of days, or the deadline's date if the days do not
     * determine it. A reviewer's decision to overrule the court stores this text, to show which
     * value was overruled. */
    struct iso_date_text comparison_text;
};

enum court_operative_part_state {
    /* The operative part belongs to a judgment that a later decision has replaced. */
    COURT_PART_SUPERSEDED,
    COURT_PART_NOT_DOWNLOADED, /* the bank has not downloaded the operative part's file yet */
    COURT_PART_UNUSABLE,
    COURT_PART_READY,
};

struct court_operative_part {
    enum court_operative_part_state state;
    const char                     *digest; /* the SM3 digest of the operative part's file */
    struct date confirmed_on; /* the day on which the judge confirmed the operative part */
    /* The docket entry's text, such as why this operative part replaces another. */
    const char *remark;
    bool        is_of_first_judgment;
    int64_t     filing_id;
    const char *decision_digest; /* The SM3 digest of the PDF that contains the court's decision. */
    /* A sentence on why this operative part cannot be used to prefill the form. */
    const char *unusable_reason;
    /* As part_differs_since and differing_part in the court's status. */
    struct date differs_since;
    const char *differing_digest;
    /* Stands for that file together with the court's warning; "" while there is no warning. */
    char        warned_digest[2 * HASH_SIZE + 1];

    /* The remaining fields are set only if the court's file was parsed and matches the suit
     * (COURT_PART_READY). */
    /* The court's operative part, converted to the JSON format in which staff's entries are stored
     * (staff_judgment_entries.h). This struct owns the JSON. */
    json_t                    *entry_json;
    struct operative_part      part;
    struct judgment_debt_terms terms;
    /* The court fee, in fen, that the defendants pay to the court instead of the bank. */
    int64_t                    fee_payable_to_court;
    /* Sentences on how the operative part that staff entered differs from the court's. */
    const char                *differences;
};

/* The places under one paper or balance. */
struct placed_start {
    struct debt_start     start;
    struct booking_places places;
    int32_t               reviewed_until; /* Only a reviewer answers for bookings up to this day. */
    bool                  is_balance;
    /* An older entry says that the paper has deducted money, but the books had none. */
    bool                  lacks_lines;
};

/* The history caches only each received payment's own place. */
struct payment_places {
    struct booked_payments       books;
    const struct judgment_entry *entry; /* the part or balance from which the debt runs, or NULL */
    int32_t             claim_day; /* up to which the paper has what its claim has counted, or 0 */
    struct placed_start newest;    /* under that entry */
    /* The paper's lines that the complaint lacks, sorted by day. Those of LINE_OF_CLAIM are from an
     * amendment that it awards. */
    struct deducted_lines beyond_complaint;
    int32_t last_before_suit; /* the last day before the filing with a payment in the claim, or 0 */
};

struct received_decision {
    const char *key;       /* the SM3 of the court's PDF in hex, or the scan's evidence number */
    int64_t     filing_id; /* 0 for a scan */
    struct date on;        /* the day of the scan's entry */
    /* What the paper is known to be. An unknown value fits any decision. */
    enum deciding_court_instance instance;
    enum decision_document_kind  kind;
};

struct received_decisions {
    struct received_decision *all;
    size_t                    n;
    int64_t                   filing_id; /* only of a suit's own list: holds the court's PDFs */
};
