#include "app/litigation/history/decision_paper_name.h"

#include "app/evidence/enter_record_by_hand.h"
#include "app/litigation/history/suit_judgment_state.h"
#include "host/json_type_conversions.h"

#define UNSTATED "unstated"

void decision_paper_name_note_unstated(const struct loan_facts *f, struct suit_in_history *suit)
{
    bool is_unstated = false;
    LOAN_RECORD_EACH(r, f)
        if (bytes_eq(r->kind, BYTES_LIT(ENTERED_KIND)) &&
            bytes_eq(voucher_recorded(r, BYTES_LIT("event")), BYTES_LIT("decided")) &&
            bytes_equal_c_string(voucher_recorded(r, BYTES_LIT("suit")), suit->reference))
            is_unstated = bytes_ends(voucher_recorded(r, BYTES_LIT("reason")),
                                     BYTES_LIT(PAPER_UNSTATED_REASON));
    if (is_unstated) json_member_set(suit->judgment_json, UNSTATED, BYTES_LIT("paper"));
}

const char *decision_paper_name(const struct loan_history *h, const char *suit)
{
    const struct suit_in_history      *own = loan_history_suit_by_reference(h, suit);
    const struct suit_decision_summary j = suit_summarise_decision(h, suit);
    if (own->part != NULL && !own->part->is_stand_in)
        return decided_by_labels[own->part->document_kind];
    /* Only a judgment can be appealed. */
    const bool is_presumed = j.document_kind == DECIDED_BY_JUDGMENT && !j.is_decided_on_appeal &&
                             suit_judgment_notes(own, UNSTATED, "paper");
    return is_presumed || j.document_kind == DECIDED_BY_UNKNOWN
               ? "裁判文书"
               : decided_by_labels[j.document_kind];
}
