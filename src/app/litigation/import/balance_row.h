/* What is stored decides whose balance a row is. A row that states neither a suit nor a drawdown
 * goes to its contract's imported case, or else to its loan, whatever the kind of its sheet. */
#pragma once
#include "app/litigation/import/import_kind.h"

struct imported_case;
struct stored_case;

/* Whether a row of cases has a court, a case number or a suit's day in a cell of its own. A value
 * for the whole sheet says nothing about one loan. */
bool balance_row_shows_suit(struct import_place at);
/* Whether a row of balances, loans or cases has a principal, and shows no suit and no drawdown. */
bool balance_row_is_bare(struct import_place at);

enum balance_owner {
    OWNER_UNKNOWN, /* no such loan is stored, or it has neither a drawdown nor an imported case */
    OWNER_LOAN,    /* also if its suit was drafted or entered here, or has ended undecided */
    OWNER_CASE
};
enum gz_err balance_row_find_owner(const struct import_source *source, const char *contract_no,
                                   enum balance_owner *out);

/* Checks the item's rows as a case's, as import_kind's `check` does. They are those of its notes,
 * and are added up. */
enum gz_err balance_row_check_for_case(const struct import_source *source,
                                       enum import_purpose purpose, struct import_item *item);
/* A bank's books carry no court fees, so the view of such a row keeps the case's own. */
void        balance_row_complete_case(struct imported_case *given, const struct stored_case *stored,
                                      struct import_item *item);

/* Whether the row says that its interest is complete (欠息是否完整). Its 欠息 then includes any
 * 罚息 or 复利 that it lacks, for a loan and for a case. `at` may be a view. */
bool        balance_row_has_complete_interest(struct import_place at);
/* Such a row may correct a balance of the same day, which has that part on its own. This takes the
 * `stored` part out of *interest, as far as it reaches, and returns what it took, or "". */
const char *balance_row_take_part(const char **interest, const char *stored,
                                  struct memory_pool *pool);

/* Each kind checks a row that another has handed over, and becomes the item's `handed_to`. */
enum gz_err case_import_kind_check_view(const struct import_source *source,
                                        struct import_place view, enum import_purpose purpose,
                                        struct import_item *item);
enum gz_err loan_import_kind_check_row(const struct import_source *source, struct import_place at,
                                       enum import_purpose purpose, struct import_item *item);
