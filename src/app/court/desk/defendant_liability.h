/* What the complaint asks of one defendant, and what a judge must examine about a guarantor. */
#pragma once
#include "app/court/desk/dispute_evidence.h"
#include "litigation/judged/judgment_award.h"

/* Whether the complaint sues the defendant in this role: "borrower", "guarantor", "owner" (of
 * collateral) or "other". */
bool defendant_has_role(const struct case_dispute *c, const struct case_defendant *d,
                        const char *role);
/* Returns the liability that the complaint claims against the defendant, with its limit.
 * `found_liability`, the judge's finding, is left unset. */
struct award_defendant defendant_claimed_liability(const struct case_dispute   *c,
                                                   const struct case_defendant *d);
/* Returns the liability claimed against the defendant together with `found`, the judge's finding on
 * it. If he is liable only as a provider of collateral, his limit is the amount that the collateral
 * secures. */
struct award_defendant defendant_liability_as_found_by_judge(const struct case_dispute   *c,
                                                             const struct case_defendant *d,
                                                             enum liability               found);

/* A guarantor's guarantee period, and whether the bank acted within it. A date with the year 0 is
 * unknown. */
struct guarantee_period {
    const char *terms; /* the complaint's text on this guarantee, or "" */
    /* The guarantee period in months; 0 if the guarantee's terms could not be parsed */
    int         months;
    /* True if no guarantee period was agreed, so the statutory one applies */
    bool        is_statutory;
    struct date from, until;
    /* The day of the first demand for payment that reached the guarantor within the guarantee
     * period, or else of the last demand. */
    struct date demanded_on;
    int64_t demand_evidence_number; /* the number of the item of evidence that shows the demand */
    struct date sued_on;
    /* True if the guarantee period is known and the plaintiff did not act before it ended */
    bool        is_missed;
};
/* Determines whether the bank acted within the guarantee period, which the court must examine even
 * if nobody raises it (LAW 担保解释#34). `all_due_on` is when the whole loan fell due; year 0 if
 * unknown. */
struct guarantee_period guarantee_period_check_expiry(const struct case_dispute     *c,
                                                      const struct dispute_evidence *e,
                                                      const struct case_defendant   *d,
                                                      struct date                    all_due_on);
