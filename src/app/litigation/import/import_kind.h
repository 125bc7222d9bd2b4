/* What the workflow of an import (case_import.h) asks of a kind of import: cases, or loans with
 * their plans, repayments and scans. An item is what is accepted or refused whole, such as a case's
 * row, or a loan with all its rows and scans. */
#pragma once
#include "app/litigation/import/import_balances.h"
#include "app/litigation/import/scan_choice.h"
#include "app/litigation/litigation_context.h"
#include "base/money.h"
#include "litigation/memory_pool.h"
#include "store/litigation/loan_version.h"
#include "store/people/loan_branch.h"
#include "store/people/user_account.h"

struct import_row;
struct import_sheet;
struct imported_memos;
struct sheet_kind;

/* It outlives the kind's state. */
struct import_source {
    const struct litigation_context *l;
    struct permission_request        permit;
    struct time                      now;
    struct import_sheet             *sheets; /* some may be left out, or of one kind */
    struct import_scan              *scans;
    size_t                           sheets_n, scans_n;
    struct scan_choices              scan_choices;
    struct zero_choices              zero_choices;
    struct memory_pool              *pool;
};

enum import_verdict {
    IMPORT_NEW,
    IMPORT_EQUAL,
    IMPORT_CHANGED,  /* something will be written, perhaps beside conflicts */
    IMPORT_CONFLICT, /* it differs, but nothing will be written */
    IMPORT_WRONG     /* the workflow sets this if one of the item's rows has a fault */
};
/* Texts for people. `before` is "" if the value is added. They must not depend on the clock: an
 * item is written only if its verdict and changes are still those that the reviewer saw. */
struct import_change {
    const char *label, *before, *after;
    const char *conflict; /* why it will not be written, or NULL */
};
struct import_fact {
    const char *label, *value;
};
struct import_place {
    struct import_sheet *sheet;
    struct import_row   *row;
};
struct import_sum {
    bool         is_known;
    struct money amount;
};
/* clang-format off */
struct import_sentences { const char **all; size_t n; };

/* `check` gets it zeroed. Its texts and lists live in `pool`, or at least as long as the kind's
 * state. A NULL text and the year 0 are unknown. */
struct import_item {
    struct memory_pool  pool;
    enum import_verdict verdict;
    const char         *contract_no, *borrower;
    struct loan_branch  lent_by; /* decides who may see the import */
    /* All its rows, the main one first. If one is wrong, they all come back in the file. */
    struct { struct import_place *all; size_t n; }  rows;
    struct { struct import_fact *all; size_t n; }   facts; /* a few, such as 案号 or 扫描件 */
    struct { struct import_change *all; size_t n; } changes;
    size_t routine_changes_n; /* those that only bring a later balance, a memo or a total */
    struct import_balances balances;

    struct import_sum debt_today, debt_on_balance_day, bank_balance;
    struct date       balance_on, deadline_on;
    const char       *deadline_label;
    /* What would stop its sum or complaint, and what else a person should know. The preview counts
     * equal sentences and says them once, so leave a row's own figures out where you can. */
    struct import_sentences stops, notices;
    /* For routine_row.h: the loan before it was read, and all that `write` would store. */
    struct loan_version          version;
    const struct import_records *records;
    const struct imported_memos *memos;
    void *plan; /* the kind's own, for `write` */
    const struct import_kind *handed_to; /* the plan's kind, if it is another (balance_row.h) */
};
/* clang-format on */
enum import_purpose {
    IMPORT_TO_PREVIEW,
    IMPORT_TO_WRITE /* the outcome (debts, deadline, stops, notices) is not needed */
};
struct import_writing {
    const struct bank    *bank;
    struct db            *db; /* in a transaction, and inside the key gate */
    struct time           now;
    int64_t               import_id;
    const struct account *author, *reviewer;
};

struct import_kind {
    const char                     *name, *label; /* "cases", "案件" */
    const struct sheet_kind *const *sheet_kinds;  /* ends with NULL */
    bool                            takes_scans;
    size_t                          state_size, items_per_commit;

    /* `state` starts zeroed. The number and order of the items must follow from the upload alone,
     * not from the database, because a half-written import resumes at an index. A row that belongs
     * to no item gets its fault here. `close` is called even if `open` fails. */
    enum gz_err (*open)(void *state, struct import_source *source, size_t *items_n);
    void (*close)(void *state);
    /* Notes faults in the sheets, and records nothing. It is called outside a transaction, at most
     * once for an item and in rising order; after a restart it does not begin at 0. */
    enum gz_err (*check)(void *state, size_t index, enum import_purpose purpose,
                         struct import_item *out);
    /* Only for a new or changed item. All items of one commit are checked before the first is
     * written. It must send nothing to a customer or a court. */
    enum gz_err (*write)(const struct import_item *item, const struct import_writing *w);
    void (*release_plan)(void *plan); /* of every checked item that has one; may be NULL */
};
extern const struct import_kind        case_import_kind, loan_import_kind;
extern const struct import_kind *const import_kinds[]; /* ends with NULL */
