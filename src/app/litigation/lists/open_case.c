#include "app/litigation/lists/open_case.h"

#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/lists/determine_suit_stage.h"
#include "base/beijing.h"
#include "store/litigation/pre_suit_screening_queue.h"

bool open_case_has_stage(enum suit_stage stage)
{
    return stage < STAGE_PAID || stage == STAGE_UNRECORDED;
}

enum gz_err open_case_find_in_loan(const struct bank *bank, struct db *db, int64_t loan_id,
                                   struct time now, bool *is_open)
{
    DEFER(loan_history_free) struct loan_history *h = NULL;
    const struct litigation_context               l = {.bank = bank, .db = db};
    const struct date                             today = date_in_beijing(now);
    struct loan_facts_for_pre_suit_screening      loan;
    *is_open = false;
    TRY(get_loan_facts_for_pre_suit_screening(db, loan_id, &loan));
    if (!loan.has_suits && !loan.has_manual_events) return GZ_OK;
    TRY(loan_history_read(&l, loan_id, today, &h));
    POOL_EACH(suit, h->suits) {
        struct case_status_known_to_bank facts;
        TRY(suit_stage_facts_from_history(h, suit->reference, today, &facts));
        const struct case_status status = suit_stage_from_facts(
            facts, SUIT_APPROVED, (struct filing_steps_not_yet_in_docket){0}, today);
        *is_open |= facts.milestones.is_received && open_case_has_stage(status.stage);
    }
    return GZ_OK;
}
