#include "app/litigation/history/settle/history_settle.h"

#include "app/litigation/history/settle/agreed_repayment_plan.h"
#include "app/litigation/history/settle/judgment_remainder.h"
#include "app/litigation/history/settle/judgments.h"
#include "app/litigation/history/settle/suit_recovered_payment.h"
#include "app/litigation/history/settle/suit_totals.h"
#include "app/litigation/history/settle/unknown_cash.h"
#include "app/litigation/history/state/upgrade_mark.h"
#include "app/litigation/settings/suit_settings.h"

enum gz_err history_settle(const struct loan_sources *s, struct loan_history *h)
{
    const struct loan_facts *f = s->facts;

    /* The loop of the judgment: a paid judgment settles its notes, and a partial one divides them.
     * So the arrears that were gathered are calculated again for what it has left. */
    TRY(judgments_add_to_history(s, h));
    TRY(recalculate_remainder(f, *s->input, h));

    /* The loop of the plan: a paid debt fulfils the plan, and a fulfilled plan clears the debt. It
     * ends a judgment too, whose later repayments then go to the remainder. */
    TRY(agreed_plan_add_to_history(s, h));
    if (judgment_remainder_release_after_plan(h)) TRY(recalculate_remainder(f, *s->input, h));

    /* Each payment has its debt now, so the cash can be split and counted. */
    TRY(add_recovered_payments_to_history(f, s->input, s->calculation, h));
    POOL_EACH(suit, h->suits) upgrade_mark_keep_splits(suit);
    suit_totals_add_to_history(f, h);
    book_falls_add_to_history(h);
    suit_fees_settle_undecided(h);
    unknown_cash_add_to_history(f, s->calculation, suit_settings_payments_since(s->settings), h);
    return GZ_OK;
}
