#include "app/litigation/draft/earlier_suits_in_complaint.h"

#include <string.h>

#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/earlier_suit_on_loan.h"

/* LAW 民诉解释#212, 民诉解释#214
 * A plaintiff may sue again after a suit has ended without a judgment, or for what a judgment has
 * left open. Lists such earlier suits for the new complaint. */
enum gz_err earlier_suits_add_to_complaint(const struct loan_history *history,
                                           const char *current_reference, json_t *suit)
{
    DEFER(json_unref) json_t *named = json_array();
    POOL_EACH(earlier, history->suits) {
        const char              *reference = earlier->reference;
        const struct loan_event *filed = suit_last_event_of_kinds(history, reference, ON(FILED));
        const struct loan_event *end = suit_event_ending_without_judgment(history, reference);
        const struct loan_event  judged = {EVENT_DECIDED,
                                           .on = suit_summarise_decision(history, reference).on};
        if (judgment_remainder_exists(earlier)) end = &judged;
        if (filed == NULL || end == NULL || strcmp(reference, current_reference) == 0) continue;
        if (json_array_size(named) == SUIT_EARLIER_MAX) json_array_remove(named, 0);
        json_t *one =
            json_pack("{s:s*, s:s*, s:o*, s:s, s:o*}", "court",
                      earlier->court[0] == 0 ? NULL : earlier->court, "case_no",
                      earlier->case_number[0] == 0 ? NULL : earlier->case_number, "filed_on",
                      json_of_date_unless_unset(filed->on), "end", event_shapes[end->kind].name,
                      "ended_on", json_of_date_unless_unset(end->on));
        TRY(json_append(named, one));
        if (end != &judged) continue;
        TRY(json_put(one, "awarded", json_of_money(money_of_fen(earlier->part->sums.principal))));
        TRY(json_put(one, "not_due", json_of_money(money_of_fen(earlier->part->not_due))));
    }
    if (json_array_size(named) == 0) return GZ_OK;
    return json_object_set(suit, "earlier", named) == 0 ? GZ_OK : GZ_MEMORY;
}
