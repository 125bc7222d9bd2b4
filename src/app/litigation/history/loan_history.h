/* A loan's history is built from its records, manual entries and court dockets. Deadlines and debts
 * are calculated from it. Unknown texts are "", never NULL. A date in the year 0 is absent. */
#pragma once
#include "app/litigation/history/agreed_repayment_plan.h"
#include "app/litigation/history/docket_date_conflicts.h"
#include "app/litigation/history/due_by_complaint.h"
#include "app/litigation/history/history_item_keys.h"
#include "app/litigation/history/loan_party_lookup.h"
#include "app/litigation/history/note_in_history.h"
#include "app/litigation/history/discrepancies_to_verify.h"
#include "app/litigation/history/suit_fees.h"
#include "app/litigation/history/suit_totals.h"
#include "app/litigation/history/upgrade_mark.h"
#include "app/litigation/suit/lazy_loaded_suit.h"
#include "app/loan/ledger_conflict.h"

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
    bool                 is_end_unknown;     /* the case is concluded, but its outcome is unknown */
    const char *settlement_signature_record; /* the newest signing's ID, or NULL; not cached */
    struct court_payment_period court_payment_period;
    struct optional_amount      difference; /* unpaid after enforcement, as a reviewer confirmed */
    struct received_decisions  *papers;     /* received_decision.h; NULL if none; not cached */
    json_t *judgment_json; /* owns staff's entries; it and the rest are set only after a decision */
    struct {
        struct judgment_entry *all; /* staff's entries about the judgment, oldest first */
        size_t                 n;
    } entries;
    struct received_payment_list received_payments;
    struct payment_places       *places; /* payment_places.h; not cached */
    int64_t                      waived_fen;
    struct operative_part       *part;   /* the current operative part, its stand-in, or NULL */
    struct judged_debt_inputs    judged; /* set together with `part` */
    struct remainder_state       remainder;
    struct upgrade_mark          upgrade;
    struct court_operative_part *court_part; /* as the court sent it, or NULL; not cached */
    bool        are_days_overruled; /* the court's payment period overrides the one staff entered */
    struct date paid_on;            /* the day on which the debt under the judgment was cleared */
    struct date part_due_on, effect_due_on; /* since when the orders or their effect await entry */
    struct date enforce_from; /* when enforcement can start; absent if none is to start */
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
    struct ledger_questions        ledger_questions; /* not cached */
    struct shared_cases           *shared_cases;     /* shared_case.h; NULL if none; not cached */
    bool is_apart_from_case; /* it is built only to divide its case's money; not cached */
    struct frozen_asset_label_list things;
    struct case_property          *property;        /* case_property.h; NULL if there is none */
    struct suit_recovered_payments unsued_receipts; /* paid in default, and outside every suit */
    struct dated_sums              unsued_falls;    /* book_falls.h */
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
    struct {
        struct ambiguous_party_record *all; /* records whose party name is ambiguous; not cached */
        size_t                         n;
    } ambiguous_party_records;
    struct served_complaints served_complaints; /* not cached */
    struct memory_pool       pool; /* owns all of the history's memory except the event lists */
};
struct loan_history *loan_history_new(void);
void                 loan_history_free(struct loan_history **h);
enum gz_err          loan_history_check_out_of_memory(const struct loan_history *h);
/* Includes uncosigned records. Call it outside transactions and the key lock. May be GZ_ERASED. */
enum gz_err          loan_history_read(const struct litigation_context *l, int64_t loan_id,
                                       struct date today, struct loan_history **out);
enum gz_err          loan_history_read_records(const struct litigation_context *l, int64_t loan_id,
                                               struct loan_facts *out);
enum gz_err          loan_history_build_from_records(const struct litigation_context *l,
                                                     const struct loan_facts *f, struct date today,
                                                     struct loan_history **out);
/* Builds a loan's history from its loaded suit `s` or its records `f`. One of them may be NULL. */
enum gz_err loan_history_build_for_suit(const struct litigation_context *l, struct loaded_suit *s,
                                        const struct loan_facts *f, struct date today,
                                        struct loan_history **out);
/* Builds the history as of claim `c`'s calculation day, including records not yet cosigned. */
enum gz_err loan_history_build_for_claim(const struct litigation_context *l, struct loaded_suit *s,
                                         const struct loan_facts *f, const struct loan_claim *c,
                                         struct loan_history **out);
/* The next three lookups return an empty item, never NULL, if no suit, party or asset matches. */
const struct suit_in_history  *loan_history_suit_by_reference(const struct loan_history *h,
                                                              const char                *reference);
const struct party_in_history *loan_history_party_by_key(const struct loan_history *h,
                                                         const char                *key);
const char             *loan_history_asset_name(const struct loan_history *h, const char *key);
/* Finds the suit, or adds an empty one. Returns NULL if out of memory. */
struct suit_in_history *loan_history_get_or_add_suit(struct loan_history *h, const char *reference);
