/* What follows for a decided suit from the enforcement measures (执行措施) that staff have entered:
 * stops of the sum, and money that the bank expects. plan_status.h covers 执行和解. */
#pragma once
#include "app/litigation/history/state/history.h"

/* An asset that is offered again, or taken in payment, was not sold before. */
bool enforcement_measure_should_bring_money(const struct loan_history *h,
                                            const struct loan_event   *e);

/* Returns the key of the party whom a measure concerns: the borrower, unless it names another. */
const char *enforcement_measure_party(const struct loan_history *h, const struct loan_event *e);
bool        enforcement_measure_concerns_borrower(const struct loan_history *h,
                                                  const struct loan_event   *e);
/* Whether the event `lifting` ends the measure. One that names no asset applies to all assets. */
bool        enforcement_measure_is_lifted_by(const struct loan_history *h,
                                             const struct loan_event   *measure,
                                             const struct loan_event   *lifting);
/* Returns the first event that has lifted the measure, or NULL. */
const struct loan_event *enforcement_measure_lifting(const struct loan_history *h,
                                                     const struct loan_event   *measure);
/* Returns NULL for a kind of measure that a newer release has stored. */
const char              *enforcement_measure_label(const struct loan_event *measure);

/* Whether the measure offers a thing at an auction, or for a private sale. */
static inline bool enforcement_measure_is_listing(const struct loan_event *measure)
{
    return measure->choice == MEASURE_AUCTION || measure->choice == MEASURE_SALE;
}
struct date enforcement_measure_first_day_of_proceeds(const struct loan_event *measure);
/* Whether the payment's kind and day allow that it has come from the measure. */
bool enforcement_measure_may_bring(const struct loan_history *h, const struct loan_event *measure,
                                   const struct received_payment *m);

/* The code of a freeze whose kind nobody has stated. Its term is then that of a deposit. */
#define UNKNOWN_KIND_CODE "kind_unknown"
/* Returns 冻结 or 查封, or both if the freeze's kind is unknown. */
const char *enforcement_measure_name_freeze(const struct loan_event *freeze);
/* Likewise, but 冻结 for a security that its name shows to be a right, such as shares. */
const char *enforcement_measure_name_freeze_of_asset(const struct loan_history *h,
                                                     const struct loan_event   *freeze);
