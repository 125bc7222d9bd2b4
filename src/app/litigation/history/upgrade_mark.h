/* A case that was paid before an upgrade stays paid, and past months keep their figures, until it
 * gets a new payment or reversal. The mark is what the previous release last concluded about a
 * suit (store/litigation/loan_history_cache.h), so it rests on none of that release's rules. A new
 * operative part or confirmed balance ends it too, or nobody could correct a paid case. */
#pragma once
#include "app/litigation/history/judged_debt_inputs.h"
#include "app/litigation/history/suit_recovered_payment.h"

/* All members are 0 unless the previous release knew the suit and its money is unchanged. */
struct upgrade_mark {
    struct date            paid_on;  /* absent if the debt was open */
    int64_t                overpaid; /* in fen */
    bool                   is_paid_by_plan;
    /* The rest is not cached. */
    struct date            concluded_on;
    bool                   had_task_about_stops;
    struct identifier_list new_records; /* the loan's records that the release has not seen */
    /* A paid suit's figures. The receipts have only their days, numbers and splits. */
    struct suit_recovered_payments receipts;
    struct debt_adjustments        adjustments;
    struct {
        struct marked_payment {
            const char            *record;
            int64_t                share;    /* the fen that went to this suit */
            struct identifier_list bookings; /* the repayments that counted as the same money */
        }     *all;
        size_t n;
    } payments;
};
static inline bool upgrade_mark_is_paid(const struct upgrade_mark *mark)
{
    return mark->paid_on.year != 0;
}

struct litigation_context;
struct loan_debt;
/* Sets the mark of each suit. The history must have its suits and the events of their filing. */
enum gz_err upgrade_mark_add_to_history(const struct litigation_context *l,
                                        const struct loan_facts         *f,
                                        const struct loan_calc_result *a, struct loan_history *h);
/* Gives a paid suit's receipts their old splits. Call it once. */
void        upgrade_mark_keep_splits(struct suit_in_history *suit);
/* Clears `debt`, which today's rules give for `day`, if the suit was paid by then. */
void        upgrade_mark_keep_paid(const struct suit_in_history *suit, struct date day,
                                   struct loan_debt *debt);

/* Whether the previous release already had the event that causes the stop. */
bool    upgrade_mark_covers_stop(const struct upgrade_mark *mark, const struct debt_stop *stop);
/* Whether only the upgrade has stopped the sum, or an earlier one had. */
bool    upgrade_mark_explains_stops(const struct suit_in_history *suit);
/* Returns the fen of a payment that went to a paid suit. A NULL `record` means all payments. */
int64_t upgrade_mark_share(const struct upgrade_mark *mark, const char *record);
/* Whether a paid suit counted the transfer and the repayment as the same money. */
bool    upgrade_mark_pairs(const struct upgrade_mark *mark, const char *transfer,
                           const char *repayment);
