/* What a judgment orders beside the payment: who answers in which capacity, priority over
 * collateral, and the judge's own orders in `other`. The caller checks the pool. */
#pragma once
#include "app/court/party/case_with_defendants.h"
#include "litigation/judged/operative_part.h"

/* How a defendant answers for the debt, given his liability and his role in the complaint. */
struct ordered_capacity {
    bool is_debtor; /* He is ordered to pay, as the borrower or the borrower's heir. */
    bool is_surety; /* He answers for another's debt, and not only with collateral. */
    bool is_heir, is_guarantor, is_general;
};
struct ordered_capacity ancillary_orders_capacity(const struct case_with_defendants *c,
                                                  const struct liable_party         *party);

/* Whether the party bears the defendants' share of the court fee, given that somebody is liable. */
bool ancillary_orders_bears_fee(const struct case_with_defendants *c,
                                const struct operative_part *p, const struct liable_party *party);

/* Names the sureties who share a limit, if the party is the last of them. Otherwise it is empty. */
struct bytes ancillary_orders_limit_sharers(const struct case_with_defendants *c,
                                            const struct operative_part       *p,
                                            const struct liable_party         *party,
                                            struct memory_pool                *pool);

/* An item of collateral over which the plaintiff has priority. */
struct granted_collateral {
    int                          item;
    struct filed_collateral_item filed;
    const struct liable_party   *provider; /* the first who is liable; NULL if none is sued */
};
struct granted_collaterals {
    struct granted_collateral *all;
    size_t                     n;
};
/* Leaves out the collateral of defendants who are freed or dropped. */
struct granted_collaterals ancillary_orders_collateral(const struct case_with_defendants *c,
                                                       const struct operative_part       *p,
                                                       struct memory_pool                *pool);

/* Whether the party is liable, and has provided the item alone or with others. */
bool         ancillary_orders_is_provider(const struct case_with_defendants  *c,
                                          const struct filed_collateral_item *item,
                                          const struct liable_party          *party);
/* If one of the item's owners is freed, priority reaches only the shares of the others, whose names
 * this returns. Otherwise the text is empty. */
struct bytes ancillary_orders_share_owners(const struct case_with_defendants  *c,
                                           const struct operative_part        *p,
                                           const struct filed_collateral_item *item,
                                           struct memory_pool                 *pool);

/* Makes a part ready for storing. It clears the choices that print nothing, and begins `other` with
 * a summary of heirs, priorities and recourse, for readers that know no members for them. */
void        ancillary_orders_finish(const struct case_with_defendants *c, struct memory_pool *pool,
                                    struct operative_part *p);
/* Returns `other` without that summary. */
const char *ancillary_orders_own_words(const struct case_with_defendants *c,
                                       const struct operative_part       *p);
/* Sets the members that an older release did not store, from the summary and the paper's orders. */
void ancillary_orders_recover(const struct case_with_defendants *c, struct bytes paper_orders,
                              struct memory_pool *pool, struct operative_part *p);
