/* What a list shows of a loan in default and of a suit (store/litigation/overview.h): made of the
 * records by a screening or of the suit's text, sealed, and opened again. */
#pragma once
#include "app/litigation/board/suit_standing.h"
#include "app/litigation/draft/screen_loan.h"
#include "app/litigation/history/loan_history.h"
#include "store/litigation/overview.h"

/* The member "filed": how the suit stands at the court, or on its way there. It is
 * {"state","label","stage","case_number"?}. A new reference; NULL: the suit was never filed. */
json_t *suit_filed_json(const struct suit_filings *filings, const struct suit_standing *at);

/* Seals into o->sealed what a list shows of this loan, to whose findings it adds those of papers.
 * by which the right that ends first is told; may be NULL. */
enum gz_err overview_of_screening(const struct litigation *l, struct date today,
                                  struct screened_loan *s, const struct loan_history *history,
                                  struct overview *o);

struct overview_round {
    size_t left; /* stale ones that a further call makes */
};
/* Makes at most max of the suits' that are stale, such as after a draft: the list has it at once.
 */
enum gz_err overviews_make_suits(const struct litigation *l, size_t max,
                                 struct overview_round *out);
/* Those of one loan's suits, without a look at any other. */
enum gz_err overviews_make_of(const struct litigation *l, int64_t loan_id);

/* Seals what overview_open gives into o->sealed; o->matter_id and o->suit_id are set. detail may be
 * NULL. GZ_ERASED: the loan was destroyed by order. */
enum gz_err overview_seal(const struct bank *bank, struct db *db, const json_t *row,
                          const json_t *detail, struct overview *o);
/* *row: {"contract_no","borrower","total","sub_branch","expiry":{"on","guarantor"},…}, of
 * a loan with "id" (the matter's handle), "overdue_since","result","reason", of a suit with
 * "court", "filed", "is_changed", of a draft also "review" (struct kept_review), and "lacks_facts"
 * where a rule stops it. *detail, or NULL: of a loan {"on","findings","passed","unchecked"}. New
 * references. GZ_ERASED: the loan was destroyed by order; GZ_CORRUPT. */
enum gz_err overview_open(const struct bank *bank, struct db *db, const struct overview *o,
                          json_t **row, json_t **detail);
