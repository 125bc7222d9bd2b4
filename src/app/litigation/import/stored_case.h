/* A suit that is already there, as a row of a sheet would state it, with who set each value. An
 * import compares its rows with this, and the list's export writes it. */
#pragma once
#include "app/litigation/history/acts/manual_entries.h"
#include "app/litigation/history/state/history.h"
#include "app/litigation/import/import_comparison.h"
#include "app/litigation/import/imported_steps.h"
#include "store/litigation/suit_table.h"

struct stored_party {
    struct imported_party party;
    enum import_setter    setters[PARTY_FIELDS];
    const char           *ledger_key; /* "" unless an imported ledger describes him */
    struct imported_party in_ledger;  /* as that ledger has him, before staff's corrections */
    bool                  is_sued;
};
struct stored_freeze {
    /* replaced_record is its own entry's, or "" if a court or another loan has the entry. */
    struct imported_freeze freeze;
    enum import_setter     setters[FREEZE_FIELDS];
};

/* clang-format off */
/* It starts as {0}, and must not move. */
struct stored_case {
    struct memory_pool    pool;
    int64_t               loan_id;
    struct loan_version   version;
    struct loan_facts     facts;
    struct loan_history  *history;
    struct manual_entries entries;

    /* stored_case_read_suit sets the rest. */
    struct suit           row;
    struct account        officer;
    struct imported_case  in_force; /* its values; the parties follow */
    enum import_setter    setters[CASE_VALUES];
    struct { struct stored_party *all; size_t n; }  parties;
    const struct manual_entry *steps[IMPORTED_STEPS]; /* in force, or NULL */
    /* The days and numbers of the enforcements before the present one, and how the last ended. */
    struct { const char **all; size_t n; const char *ended_on, *end; } earlier;

    const struct voucher_record *balance, *totals, *write_off; /* in force, or NULL */
    const struct voucher_record *imported_balance; /* the last that an import gave, or NULL */
    bool        is_balance_special; /* a row cannot state it */
    bool        has_pending_balance;
    bool        only_compares_ledger; /* its debt follows the orders, or a balance of staff's */
    const char *revoked_balance_day; /* the latest that staff have revoked, or "" */
    const char *imported_balance_day; /* or "" */
    const char *in_year_until;        /* the day of COL_RECOVERED_IN_YEAR, or "" */
};
/* clang-format on */
void stored_case_fini(struct stored_case *s); /* Wipes and frees. Use with DEFER. */

/* Call these outside a transaction and the key lock. The first fails as loan_history_read does. */
enum gz_err stored_case_read_loan(struct stored_case *s, const struct litigation_context *l,
                                  int64_t loan_id, struct date today);
enum gz_err stored_case_read_suit(struct stored_case *s, const struct litigation_context *l,
                                  const char *reference);
/* Turns the ended enforcement into an earlier one, so that a resumed one can be added. */
void        stored_case_end_enforcement(struct stored_case *s);
/* Likewise makes room for another hearing. */
void        stored_case_end_hearing(struct stored_case *s);
/* Leaves the debt to the balance that staff have confirmed. A row then follows the ledger's own
 * last balance, and is only compared. */
void        stored_case_turn_to_ledger(struct stored_case *s);

static inline struct import_value stored_case_value(const struct stored_case *s, size_t value)
{
    return (struct import_value){s->in_force.values[value], s->setters[value]};
}
/* Returns a field of an entry's record. */
const char *stored_case_entry_field(const struct stored_case *s, const struct manual_entry *e,
                                    const char *field);

/* Returns the loan's entry with this evidence number, or NULL. */
const struct manual_entry *stored_case_find_entry(const struct stored_case *s, const char *record);
/* Reads an entry in force of the case's list of property as a row would state it. */
struct property_entry;
struct stored_freeze stored_case_read_freeze(struct stored_case          *s,
                                             const struct property_entry *term);
