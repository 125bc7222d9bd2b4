/* Describes the interest that a judgment awards for the time after its fixed sums were calculated.
 * Sums are fen. Texts and lists are borrowed. Pure. */
#pragma once
#include "litigation/judged/awarded_sums.h"
#include "litigation/judged/judgment_debt.h"
#include "litigation/memory_pool.h"

/* Whether continuing interest accrues on the principal or on the unpaid contractual interest. */
enum interest_base_kind { ACCRUES_ON_PRINCIPAL, ACCRUES_ON_INTEREST };
extern const char *const accrual_base_labels[];
struct continuing_interest {
    enum interest_base_kind base_kind;
    int64_t                 base;
    struct judgment_rate    rate;
    const char             *rate_text; /* the rate as text, such as "年利率6.525%" */
};
struct continuing_interest_list {
    struct continuing_interest *all;
    size_t                      n;
};
/* Builds continuing interest at an annual `rate` in 10⁻¹². Its text is stored in the pool. */
struct continuing_interest continuing_interest_make_fixed_rate(enum interest_base_kind base_kind,
                                                               int64_t base, int64_t rate,
                                                               struct memory_pool *pool);
/* Parses `text` as an interest rate and stores both in *a. Returns false if it is no rate. */
bool continuing_interest_parse_rate(struct continuing_interest *a, const char *text, int day_base,
                                    struct memory_pool *pool);
/* Returns the awarded principal or the awarded interest, whichever `base_kind` selects. */
int64_t awarded_principal_or_interest(enum interest_base_kind base_kind, struct awarded_sums sums);
/* Returns the only item of `list` that accrues on base_kind (principal or interest). Returns NULL
 * if there are several or none, or if its base is not the full awarded sum. */
const struct continuing_interest *find_sole_interest_accruing_on_whole_award(
    struct continuing_interest_list list, enum interest_base_kind base_kind,
    struct awarded_sums sums);
/* Computes one average rate that gives the same interest on the whole awarded sum as the list does.
 * Returns false if the list mixes the one-year and five-year loan prime rates. */
bool continuing_interest_average_rate(struct continuing_interest_list list,
                                      enum interest_base_kind base_kind, struct awarded_sums sums,
                                      struct judgment_rate *out);
