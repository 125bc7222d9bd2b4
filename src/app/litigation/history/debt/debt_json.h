/* Encodes a debt (loan_debt.h) as JSON for the bank's web UI. The schema `Owed` in
 * data/api/pages/bank/loans.json describes the fields. */
#pragma once
#include "app/litigation/history/debt/loan_debt.h"

/* Returns the total owed to the bank. It is unknown if the debt cannot be calculated, is stopped or
 * was sold. `suit` is a suit's reference, or NULL for the whole loan. */
struct optional_amount debt_total_owed_on_day(const struct loan_history *h, const char *suit,
                                              struct date day);

/* debt_brief_json returns a summary of the debt for list pages. debt_full_json adds the debt's
 * components and an explanatory text. Both return a new reference, or NULL if out of memory. If the
 * debt cannot be calculated, the JSON field "basis" is "unknown". */
json_t *debt_brief_json(const struct loan_history *h, const char *suit, struct date day);
json_t *debt_full_json(const struct loan_history *h, const char *suit, struct date day);

#define DELAY_INTEREST_PART "迟延履行期间的加倍利息" /* the name of that component */

/* Whether the stop is a ledger's word that there is an 执行和解. */
bool        debt_stop_is_imported_agreement(const struct debt_stop *stop);
/* Describes the stop of a provisional debt (the schema `StoppedSum`). NULL: it has none. */
json_t     *debt_stop_json(const struct loan_debt *d);
/* Appends the sentences that give a provisional debt's cause, and its sum with its day. */
enum gz_err debt_append_stop_text(const struct loan_debt *d, struct buf *out);

enum { DEBT_PARTS = 7 };
struct debt_components {
    struct debt_component {
        const char *name;
        int64_t     fen;
    } all[DEBT_PARTS];
};
struct printed_debt_statement {
    struct date            on;
    struct optional_amount total;
    struct debt_components components; /* all zero if the total is unknown */
};
/* Calculates the whole loan's debt for a printed document. Appends to `explanation` a text on how
 * the debt was calculated. */
enum gz_err debt_statement_for_printing(const struct loan_history *h, struct date day,
                                        struct printed_debt_statement *out,
                                        struct buf                    *explanation);

/* Appends the parts of the debt that are not zero, as in "本金80,000.00元、利息940.00元" (principal
 * and interest). */
enum gz_err debt_append_breakdown_text(const struct loan_debt *d, struct buf *out);

/* Both state what a judgment has left open. They give nothing if `r` is NULL or not owed. */
json_t     *debt_remainder_json(const struct remainder_state *r);
enum gz_err debt_describe_remainder(const struct remainder_state *r, struct buf *out);
