/* The interest that a decision awards without naming its sum, as a list of periods. Principal and
 * unpaid interest each have their own periods. Rows with the same first day run side by side, and
 * the next later first day ends them. Sums are fen, and days count from 1970. Texts and lists are
 * borrowed. Pure. */
#pragma once
#include "litigation/judged/awarded_sums.h"
#include "litigation/judged/judgment_debt.h"
#include "litigation/judged/operative_part_choices.h"
#include "litigation/memory_pool.h"

enum { INTEREST_PERIODS_MAX = 100, INTEREST_BASE_UNPAID = -1 };

/* Whether interest accrues on the principal or on the unpaid contractual interest. */
enum interest_base_kind { ACCRUES_ON_PRINCIPAL, ACCRUES_ON_INTEREST };
extern const char *const accrual_base_labels[];

enum interest_rate_source {
    RATE_IS_NAMED,
    RATE_OF_CONTRACT, /* the loan's rate within its term, and the penalty rate after it */
    RATE_OF_CONTRACT_LOAN,
    RATE_OF_CONTRACT_PENALTY
};

struct interest_period {
    enum interest_base_kind base_kind;
    /* 0: the day after the sums' day or, if they have none, the contract's first unpaid day. */
    int32_t                 from;
    int64_t                 base; /* INTEREST_BASE_UNPAID: all that is unpaid on each day */
    /* If not 0, `base` is a share of the awarded principal, and this principal bears interest in
     * the same proportions. */
    int64_t                 balance;
    const char             *rate_text; /* such as "月利率3‰上浮50%" or "合同约定的利率" */

    /* interest_period_parse_rate derives these members from the text. */
    enum interest_rate_source source;
    int64_t                   surcharge_ppm; /* 上浮50% is 500000; `rate` includes it */
    /* A rate of the contract is 0 unless contract_interest_fill has supplied it. */
    struct judgment_rate      rate;
};
struct interest_periods {
    struct interest_period *all; /* principal before interest, and each sorted by first day */
    size_t                  n;
};

/* Makes a period on all that is unpaid, at an annual `rate` in 10⁻¹². */
struct interest_period interest_period_at_rate(enum interest_base_kind base_kind, int64_t rate,
                                               struct memory_pool *pool);
/* Makes a period whose first day, base and rate are all the contract's. */
struct interest_period interest_period_of_contract(enum interest_base_kind base_kind);
/* Sets the period's rate from a text, or returns false. The text is a rate that
 * judgment_rate_decode reads, or 合同, 合同利率 or 合同罚息利率. A surcharge may follow (上浮50%,
 * 加收30%, ×1.5), and then a ceiling (，以年利率24%为限). */
bool    interest_period_parse_rate(struct interest_period *period, const char *text, int day_base,
                                   struct memory_pool *pool);
/* Sets the rate to an annual rate in 10⁻¹², with the period's surcharge and ceiling. */
void    interest_period_apply_rate(struct interest_period *period, int64_t rate);
/* Whether the rate is the one that the contract sets for each day, perhaps with a ceiling. */
bool    interest_period_says_contract(const struct interest_period *period);
/* Returns the first day, or 0 if it is the contract's. The sums run to `counted_until`; 0: none. */
int32_t interest_period_first_day(const struct interest_period *period, int32_t counted_until);
/* Returns the base, with the awarded sum for INTEREST_BASE_UNPAID. */
int64_t interest_period_base(const struct interest_period *period, struct awarded_sums sums);
/* Returns the first day of the period that ends this row of the list, or 0 if none does. */
int32_t interest_period_next_day(struct interest_periods list, const struct interest_period *row);

int64_t awarded_principal_or_interest(enum interest_base_kind base_kind, struct awarded_sums sums);

void    interest_periods_sort(struct interest_periods list);
bool    interest_periods_accrue_on(struct interest_periods list, enum interest_base_kind base_kind);
/* Whether a row gives its principal in figures. The bank then demands interest on no more. */
bool    interest_periods_name_principal(struct interest_periods list);
/* Returns the earliest first day, or 0 if the list is empty or that day is the contract's. */
int32_t interest_periods_first_day(struct interest_periods list, int32_t counted_until);
/* Returns the choice that says all about the list, or else CONTINUING_AT_NAMED_RATE. */
enum continuing_interest_rate_kind interest_periods_rule(struct interest_periods list);
/* Returns a stage for each row of this kind, in the pool. */
struct interest_stages             interest_periods_to_stages(struct interest_periods list,
                                                              enum interest_base_kind base_kind,
                                                              struct awarded_sums     sums,
                                                              struct memory_pool     *pool);

/* Files of the type v1 and older records have one set of rates from the day after the sums' day,
 * and apart from it the principal that bears interest up to each of some days. */
struct undated_interest {
    struct interest_periods rates; /* without first days */
    struct dated_sums       bases;
};
struct interest_periods interest_periods_from_undated(struct undated_interest undated,
                                                      struct awarded_sums     sums,
                                                      struct memory_pool     *pool);
/* Returns false if these members cannot express the list. */
bool interest_periods_to_undated(struct interest_periods list, struct awarded_sums sums,
                                 int32_t counted_until, struct memory_pool *pool,
                                 struct undated_interest *out);
