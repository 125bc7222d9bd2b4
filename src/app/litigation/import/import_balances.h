/* The month's reconciliation of one item: the verdicts on the balances that a file brings
 * (litigation/loan/balance_verdict.h), and the write-offs and sales that its zeros stand for. */
#pragma once
#include "app/litigation/import/zero_choice.h"
#include "base/date.h"
#include "base/money.h"
#include "litigation/loan/balance_verdict.h"

struct import_item;
struct import_records;
struct import_source;
struct loan_facts;
struct loan_history;
struct voucher_record;

struct balance_figures {
    struct date  on; /* absent if there is no such balance */
    struct money principal, total;
};
struct import_balances {
    struct import_balance {
        const char            *note; /* NULL for a case */
        enum balance_verdict   verdict;
        struct balance_figures last, now;
        struct money           known_money;
        bool                   needs_look;
        enum balance_doubt     doubt;
    }     *all;
    size_t n;
    /* The rows with principal that mark no write-off. One may correct a zero. */
    struct {
        struct carried_row {
            const char                  *note, *day;
            const struct voucher_record *status; /* what that zero stood for; or NULL */
        }     *all;
        size_t n;
    } carried;
    /* The rows without principal. */
    struct {
        struct cleared_row {
            const char *note;      /* NULL for a case */
            bool        is_marked; /* The sheet marks it as written off. */
            const char *status;    /* of the loan, to be recorded for `on`; or NULL */
            struct date on;
        }     *all;
        size_t n;
    } cleared;
    bool asks_zero; /* A new balance is zero, and no known money explains it. */
    bool is_zero_unanswered;
};

/* The texts of a row's cells, which must outlive the item. `note` is NULL for a case. */
struct balance_cells {
    const char *note, *day, *principal, *write_off_mark, *written_off_on;
};
/* The kind calls this for each row that has a balance. */
void        import_balances_note_row(struct import_item *item, struct balance_cells cells);
/* Decides what the item's zeros mean, with `records` taken as written, and lists that among its
 * changes. It does the same for a preview and for writing. `stored` has the loan's records before
 * the file, and must outlive the item. Call it outside a transaction. */
enum gz_err import_balances_explain_zeros(const struct import_source  *source,
                                          const struct loan_facts     *stored,
                                          const struct import_records *records,
                                          struct import_item          *item);
/* Adds the records for what has been decided. */
enum gz_err import_balances_add_records(const struct import_item *item,
                                        struct import_records    *records);

/* Lists the balances that the planned records among `f` add or correct. */
void    import_balances_list(const struct loan_facts *f, struct loan_history *h,
                             struct import_item *item);
/* Whether there are balances, and none needs a look. */
bool    import_balances_are_routine(const struct import_balances *balances);
json_t *import_balances_encode(const struct import_balances *balances);
