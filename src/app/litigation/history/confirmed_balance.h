/* A confirmed balance (余额核定): the debt of a suit on one day, as one person has entered it and a
 * reviewer has approved it. It does not depend on the operative part's sums. Amounts are in fen. */
#pragma once
#include "app/litigation/history/loan_history.h"
#include "app/litigation/history/staff_judgment_entries.h"
#include "litigation/judged/debt_restart.h"

/* The record's field and the label of each component. Records store the other labels too. */
extern const struct balance_component {
    const char *key, *label;
} confirmed_balance_components[OWED_BALANCES];
extern const char *const confirmed_balance_interest_labels[],
    *const               confirmed_balance_delay_labels[];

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
#define BALANCE_NO_COMPOUND   "不计"
#define BALANCE_FROM_SHEET    "依据本行案件台账" /* the reason of an imported balance */
#define BALANCE_BESIDE_ORDERS "beside_orders"    /* a field of its record */
bool                         confirmed_balance_is_from_sheet(const struct judgment_entry *entry);
/* Whether the balance comes from a ledger whose cell for the interest was blank. */
bool                         confirmed_balance_lacks_interest(const struct confirmed_balance *b);
/* Decodes an entry of the kind ENTRY_IS_BALANCE. The result borrows from the entry and the suit. */
struct confirmed_balance     confirmed_balance_of_entry(const struct suit_in_history *suit,
                                                        const struct judgment_entry  *entry);
/* Returns the suit's balance that awaits a reviewer, or NULL. */
const struct judgment_entry *confirmed_balance_pending(const struct suit_in_history *suit);
/* Returns the earliest day that a balance can have. A later decision ends the earlier balances. */
int32_t                      confirmed_balance_first_day(const struct loan_history    *h,
                                                         const struct suit_in_history *suit);

/* Whether a debt was confirmed for a day from the fulfilment of the loan's plan up to `day`. */
bool    confirmed_balance_outlasts_plan(const struct loan_history    *h,
                                        const struct suit_in_history *suit, struct date day);
/* Returns the total of the suit's recoveries up to and including `day`. */
int64_t confirmed_balance_money_until(const struct suit_in_history *suit, int32_t day);
/* Whether an undecided suit's balance is its debt. An import can give such a suit one. */
bool    confirmed_balance_counts_without_decision(const struct loan_history    *h,
                                                  const struct suit_in_history *suit);
/* Returns the stand-in for a suit that has a balance but no operative part, or else NULL. */
struct operative_part *confirmed_balance_stand_in(struct loan_history          *h,
                                                  const struct suit_in_history *suit);
/* Notes in suit->judgment_json, which is cached, the balances that an imported suit got before any
 * decision was recorded, and those beside its orders. An operative part replaces both. */
enum gz_err            confirmed_balance_note_undecided(const struct loan_facts *f,
                                                        struct suit_in_history  *suit);
/* Whether a sheet brought the balance while the debt followed its orders, or a balance of staff's
 * that no row can state. It can only stop the sum. */
bool                   confirmed_balance_is_beside_orders(const struct suit_in_history *suit,
                                                          const struct judgment_entry  *balance);
/* Adds the balances that count (case_balances.h) to suit->judged, whose terms must be set. */
void confirmed_balance_apply_all(struct loan_history *h, struct suit_in_history *suit);

/* Returns 照计, 不计 or 暂未核算. */
const char *confirmed_balance_delay_label(const struct confirmed_balance *b);
/* Appends which interest runs on, without a full stop. */
enum gz_err confirmed_balance_describe_interest(const struct confirmed_balance *b, struct buf *out);
/* Appends the names of those who entered and approved the balance. */
enum gz_err confirmed_balance_name_authors(struct db *db, const struct confirmed_balance *b,
                                           struct buf *out);
