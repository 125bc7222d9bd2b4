/* What suits, lists and letters need to know of a claim that starts from the bank's books
 * (litigation/loan/loan_basis.h). */
#pragma once
#include "app/loan/loan_claim_calculation.h"

#define BOOKS_CLAIM_TITLE "欠款明细" /* the exhibit that takes the place of CALCULATION_TITLE */
/* As the reason for a stop, this text chooses the books. */
#define BOOKS_CLAIM_CHOICE "按账面余额起诉"

/* What the notes in default have in common. `day` is absent if none starts from the books. */
struct books_claim {
    struct date day; /* of the newest balance */
    bool        is_lump, is_complete, is_estimate, lacks_default_day;
    int64_t     unclaimed; /* the fen of interest on notes that have no principal left */
};
struct books_claim books_claim_summarise(const struct loan_calc_result *a);

/* Whether an imported note is claimed although nothing shows what has been repaid: it has no
 * balance, or only one from after its write-off and no repayment. */
bool books_claim_lacks_balance(const struct loan_note *n);
bool books_claim_is_only_written_off(const struct loan_note *n);

/* Whether an exhibit of this title states the calculation of a claim. */
bool        books_claim_is_calculation_title(struct bytes title);
/* Returns a note's member "balance" in a suit, or NULL if it starts from its records. */
json_t     *books_claim_encode_balance(const struct loan_calc_result *a, const struct loan_note *n);
/* Sets the suit's member "basis", if any note starts from the books. */
enum gz_err books_claim_add_basis(const struct loan_calc_result *a, json_t *suit);
/* Lets calculations on `f` keep the basis on which the suit was drafted. A suit without a
 * calculation of its own leaves `f` as it is. */
enum gz_err books_claim_keep_basis(const json_t *suit, struct loan_facts *f);
/* Returns the last day on which a note of a suit's claim falls wholly due, since 1970. It is 0
 * unless the claim starts from the books. */
int32_t     books_claim_all_due_day(const json_t *suit);
/* Returns {"on", "is_lump"} for the newest balance from which a suit starts, or NULL. */
json_t     *books_claim_encode_for_defendant(const json_t *suit);
/* Whether every balance of a drafted suit is said to have all interest. */
bool        books_claim_is_drafted_as_complete(const json_t *suit);
/* Appends {"on", "amount"} for each repayment of a claim that keeps its own split. */
void        books_claim_append_split_payments(const json_t *claim, json_t *list);
/* Whether a filing's elements give all interest as one sum. */
bool        books_claim_is_filed_as_lump(const json_t *elements);
/* The complaint states a lump of interest as one sum, so the rows of `result` must too, even if the
 * books list the compound interest apart. */
void        books_claim_join_lump_rows(const struct loan_calc_result *a, json_t *result);
