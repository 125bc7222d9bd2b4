/* The room `state` holds a loan's history: the struct, its types, and look-ups by key. Every debt
 * and deadline is calculated from that struct. The room may ask `acts` for types, and has no rule
 * of law. A new fact gets its member here, and the step that sets it goes to `gather` or `settle`.
 *
 * Suppose that a loan of 100,000 yuan has one note and a guarantor, and that a court has ordered
 * them to pay 80,000. Its history has one note, two parties and one suit. The filing and the
 * judgment are among its events, and the 80,000 are in the suit's `part`. No member has today's
 * debt, which loan_debt.h calculates for any day.
 *
 * A history is built from its sources, or read from the cache of the lists. A cached one suffices
 * for debts and deadlines. What only a built one has lies behind `built`, in the loan and in each
 * suit, and that pointer is NULL in a cached one. Where a party or a note has a member that is not
 * cached, its comment says so. Unknown texts are "", never NULL. A date in the year 0 is absent. */
#pragma once
#include "app/litigation/history/acts/staff_judgment_entries.h"
#include "app/litigation/history/state/case_loans.h"
#include "app/litigation/history/state/fee_state.h"
#include "app/litigation/history/state/suit_orders.h"
#include "app/loan/ledger_conflict.h"
#include "base/bytes.h"
#include "litigation/docket_to_loan_events.h"
#include "litigation/judged/operative_part.h"
#include "litigation/loan_event.h"

/* Lists the discrepancies in a loan's history that a person must verify: two sources disagree, or
 * only a manual entry says that a debt is settled. They are derived whenever the history is built;
 * only the reviewer's answers are stored (enter_deadline_event.h). */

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
    CHECK_SALE_OPEN,     /* The result of an auction, or the ruling on a sale, is not entered. */
    CHECK_OLD_PROPERTY,  /* A stored freeze or payment may be wrong. */
    CHECK_COURT_UNTOLD,  /* enforcement_news.h */
    CHECK_UPGRADE_SUM,   /* An upgrade has corrected a sum that the enforcing court has. */
    CHECK_COURT_MONEY,   /* payment_tasks.h */
    CHECK_REVERSAL_SHOWN, /* payment_tasks.h; its record is the newest reversal */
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
    struct date            due_on; /* for CHECK_COURT_UNTOLD: the day of the next auction, if any */
};
/* A reviewer's decision that a manually entered date overrides the dates that the court
 * reported. */
struct manual_date_override {
    const char *entry_record, *overruled_court_dates;
};
struct discrepancies_to_verify {
    struct discrepancy_to_verify *all;
    size_t                        n;
};

struct party_in_history {
    const char                           *key, *name; /* events refer to the party by `key` */
    const char                           *label; /* the display name, which tells namesakes apart */
    bool                                  is_guarantor;
    bool                                  is_owner; /* He has only provided collateral. */
    /* Staff have marked him 不列为被告, and perhaps as entered by mistake. He then is no party, and
     * stays in the list only because stored entries name him. */
    bool                                  is_omitted, is_mistaken;
    /* His identity number or credit code today, as a court lists him, or NULL. It is not cached. */
    const char                           *number;
    enum loan_event_multiple_choice_value mode; /* joint or general guarantee */
    /* The guarantee's maximum amount in fen, or 0 if it has none. The field is not stored in the
     * history's cache. */
    int64_t                               max_guarantee_fen;
    /* The latest maturity to which a guarantor has consented in writing. It is not cached. */
    struct date                           consented_until;
    /* The day of the last demand for payment to this party, if its delivery is unproved. */
    struct date                           unproved_on;
    /* The day of the party's death or deregistration. It is set only once a suit about the loan is
     * decided. */
    struct date                           gone_on;
    /* The party's aliases: other and former names and identity numbers. */
    struct identifier_list                known_as;
};

/* A record that names a party by a name that several parties share, or with a stranger's number.
 * Since it is unclear who is meant, the record does not restart any limitation period. */
struct ambiguous_party_record {
    /* The record's evidence number, the display name of the record's kind, and the party's name
     * that is ambiguous. */
    const char *record_id, *kind_label, *name;
    struct date on;
    /* True if the record is a money transfer entered by staff. Such a record cannot be corrected;
     * it must be entered again. */
    bool        is_transfer;
};

struct loan_note_in_history {
    const char           *key;     /* events refer to the loan note by this key */
    struct loan_sums      overdue; /* the arrears under the contract, after the day's payments */
    bool                  is_sold, is_written_off, is_partly_sold; /* partly: only in notes.whole */
    /* The rest is not cached. The source of each balance is its evidence number. */
    const char           *number;
    struct balance_series balances;
    int64_t               principal_not_due; /* of a note on the books that is not in default */
    bool                  lacks_base_of_compounding;
};

/* What one filed suit declares due. Only `awaits_service` is cached. */
struct complaint_declaration {
    struct identifier_list notes;          /* by their numbers */
    bool                   awaits_service; /* the suit stands, and the day of service is unknown */
};

/* What only a suit in a built history has. */
struct built_suit {
    const char                  *settlement_signature_record; /* the newest signing's ID, or NULL */
    struct received_decisions   *papers;     /* received_decision.h; NULL if none */
    struct payment_places       *places;     /* payment_places.h; NULL unless it is judged */
    struct court_operative_part *court_part; /* as the court sent it, or NULL */
};

struct suit_in_history {
    const char            *reference, *court, *case_number;
    const char            *state;        /* the court's status code; "" if no court has reported */
    const char            *payment_code; /* the code to quote when paying the court fee */
    struct optional_amount fee, fee_credited; /* the court fee as charged, and as received */
    struct unconfirmed_fee_payment    fee_sent;
    struct staff_entered_fee_payments fee_entered;
    struct noticed_fees               fee_noticed;
    struct suit_fees                  fees; /* settled again whenever a cached history is read */
    struct suit_recovered_payments    receipts;
    struct suit_totals                totals;
    int64_t costs; /* costs claimed in the complaint (实现债权的费用), in fen */
    struct complaint_declaration declaration;
    struct docket_summary        course;
    bool is_at_counter /* filed on paper */, is_entered /* known only from manual entries */;
    struct place_in_case in_case;
    bool                 is_end_unknown; /* the case is concluded, but its outcome is unknown */
    struct court_payment_period court_payment_period;
    struct optional_amount      difference; /* unpaid after enforcement, as a reviewer confirmed */
    struct built_suit          *built;      /* NULL in a cached history */

    /* Staff's entries about the decision. A suit that is not judged has them in `set_aside`, where
     * only their money counts: its judgment may have been struck or sent back. */
    struct judgment_entries entries, set_aside;
    json_t                 *stored_entries; /* owns their texts */
    /* It has a decision, or a balance that stands in for one. Only then is the rest set. */
    bool                    is_judged;
    bool is_paper_unstated; /* A ledger gave the decision's day, but not its kind. */
    /* The evidence numbers of an imported suit's balances that came before any decision was
     * recorded, and of those beside its orders. An operative part replaces both. */
    struct identifier_list       balances_before_decision, balances_beside_orders;
    struct received_payment_list received_payments;
    int64_t                      waived_fen;
    struct operative_part       *part;   /* the current operative part, its stand-in, or NULL */
    struct judged_debt_inputs    judged; /* set together with `part` */
    struct remainder_state       remainder;
    struct upgrade_mark          upgrade;
    bool        are_days_overruled; /* the court's payment period overrides the one staff entered */
    struct date paid_on;            /* the day on which the debt under the judgment was cleared */
    struct date part_due_on, effect_due_on; /* since when the orders or their effect await entry */
    struct date enforce_from; /* when enforcement can start; absent if none is to start */
};

/* What only a built history has. */
struct built_history {
    struct ledger_questions  ledger_questions;
    struct shared_cases     *shared_cases; /* case_loans.h; NULL if none */
    struct served_complaints served_complaints;
    struct {
        struct ambiguous_party_record *all;
        size_t                         n;
    } ambiguous_party_records;
    /* Reviewers' decisions: the manual entries that override the court's docket, and the records
     * that were verified. */
    struct {
        struct manual_date_override *all;
        size_t                       n;
    } date_overrides;
    struct identifier_list verified_records;
};

struct loan_history {
    const char *id, *contract_no, *borrower; /* id is the loan's random identifier */
    struct date day;           /* the day for which the overdue amounts were calculated */
    bool        is_counted;    /* false if the overdue amounts cannot be calculated */
    const char *doubt;         /* why the overdue amounts are unreliable, or "" */
    struct date look_again;    /* the next day on which the history must be recalculated */
    struct date unreviewed_on; /* the day of a sale or write-off that awaits a reviewer */
    int32_t     open_day;      /* the earliest due day (days since 1970) that is not yet overdue */
    struct agreed_repayment_plan plan;
    struct date            unclear_on; /* the day of the earliest record with an ambiguous party */
    struct loan_event_list events, enforcement_steps, remarks /* inquiries, unreviewed waivers */;
    struct discrepancies_to_verify checks;
    bool is_apart_from_case; /* it is built only to divide its case's money, and never cached */
    struct built_history          *built; /* NULL in a cached history */
    struct frozen_asset_label_list things;
    struct case_property          *property;        /* case_property.h; NULL if there is none */
    struct suit_recovered_payments unsued_receipts; /* paid in default, and outside every suit */
    struct dated_sums              unsued_falls;    /* suit_totals.h */
    struct {
        struct party_in_history *all;
        size_t                   n;
    } parties;
    struct {
        struct loan_note_in_history *all, whole; /* whole: the loan's status while n is 0 */
        size_t                       n;
    } notes;
    struct {
        struct suit_in_history *all; /* the loan's suits, oldest first */
        size_t                  n;
    } suits;
    struct memory_pool pool; /* owns all of the history's memory except the event lists */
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
/* The second is for what is read from the cache, and has no `built`. */
struct loan_history                *loan_history_new(void);
struct loan_history                *loan_history_new_cached(void);
void                                loan_history_free(struct loan_history **h);
enum gz_err                         loan_history_check_out_of_memory(const struct loan_history *h);

/* The next three lookups return an empty item, never NULL, if no suit, party or asset matches. */
const struct suit_in_history  *loan_history_suit_by_reference(const struct loan_history *h,
                                                              const char                *reference);
const struct party_in_history *loan_history_party_by_key(const struct loan_history *h,
                                                         const char                *key);
const char             *loan_history_asset_name(const struct loan_history *h, const char *key);
/* Finds the suit, or adds an empty one. Returns NULL if out of memory. */
struct suit_in_history *loan_history_get_or_add_suit(struct loan_history *h, const char *reference);

enum { HISTORY_KEY_SIZE = 64 * 4 + 1 };
/* Returns the key by which a loan's events refer to a loan note, an asset or a party, given its
 * number or name. The key is the text itself, or, for a text of over 64 characters, its beginning
 * followed by a digest. The key is "" if the text is empty or not UTF-8. */
struct note_asset_or_party_key {
    char text[HISTORY_KEY_SIZE];
} note_asset_or_party_key_from_name(struct bytes text);

static inline bool judgment_remainder_exists(const struct suit_in_history *suit)
{
    return suit->part != NULL && suit->part->not_due > 0;
}
/* Whether the suit is over, and only its remainder is left of the debt. */
static inline bool judgment_remainder_is_all_left(const struct suit_in_history *suit)
{
    return judgment_remainder_exists(suit) &&
           (suit->paid_on.year != 0 || awarded_sums_total(suit->part->sums) == 0);
}
/* Returns the newest suit whose judgment has left a remainder, or NULL. */
const struct suit_in_history *judgment_remainder_newest_suit(const struct loan_history *h);
/* Returns the terms of that suit's remainder, or NULL. A cached history has none. */
struct loan_remainder        *judgment_remainder_terms(const struct loan_history *h);

void shared_case_release(struct shared_cases **cases); /* Use with DEFER. */

static inline int64_t payment_breakdown_total(struct payment_breakdown p)
{
    return p.principal + p.interest + p.costs + p.excess + p.unsplit;
}
