#include "app/litigation/history/doubts/history_doubts.h"

#include "app/litigation/history/doubts/entered_claim.h"
#include "app/litigation/history/doubts/payment_tasks.h"
#include "app/litigation/history/doubts/property_tasks.h"
#include "app/litigation/history/doubts/record_checks.h"
#include "app/litigation/history/doubts/stop_tasks.h"

enum gz_err history_find_doubts(const struct loan_sources *s, struct loan_history *h)
{
    /* Agreements add the last stops, and the stops that remain get their tasks. */
    TRY(enforcement_agreement_follow(h));
    TRY(payment_tasks_add(s, h));
    TRY(property_tasks_add(h));
    TRY(debt_stop_finish_history(s, h));

    /* These only ask about single records. */
    TRY(flag_payments_for_verification(s->facts, s->input, s->calculation, h));
    TRY(entered_claim_check_all(h));
    find_records_naming_party_ambiguously(h, s->facts, s->calculation);
    return GZ_OK;
}
