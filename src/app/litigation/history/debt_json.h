/* A debt (loan_debt.h) as every list and page of the bank states it. `Owed` in
 * data/api/pages/bank/loans.json describes the members. */
#pragma once
#include "app/litigation/history/loan_debt.h"

/* The sum that may be stated as owed to the bank. It is unknown if the debt cannot be counted or
 * was sold. `suit` is a reference, or NULL for the whole loan. */
struct known_sum debt_total(const struct loan_history *h, const char *suit, struct date day);

/* Both return a new reference, or NULL if there is no memory. A debt that cannot be counted has the
 * basis "unknown". The brief form is for lists; the full one adds the parts and `says`. */
json_t *debt_brief_json(const struct loan_history *h, const char *suit, struct date day);
json_t *debt_full_json(const struct loan_history *h, const char *suit, struct date day);

enum { DEBT_PARTS = 6 };
struct debt_parts {
    struct debt_part {
        const char *name;
        int64_t     fen;
    } all[DEBT_PARTS];
};
struct stated_debt {
    struct date       on;
    struct known_sum  total;
    struct debt_parts parts; /* all zero if the total is unknown */
};
/* The whole loan's debt for a paper. Appends the sentences that explain it to `says`. */
enum gz_err debt_state(const struct loan_history *h, struct date day, struct stated_debt *out,
                       struct buf *says);

/* Appends the parts that are not zero: "本金80,000.00元、利息940.00元". */
enum gz_err debt_add_parts(const struct loan_debt *d, struct buf *out);
