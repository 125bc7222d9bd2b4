#include "app/litigation/deadline/entered_filing.h"

#include <string.h>

#include "app/litigation/history/acts/manual_entries.h"
#include "app/litigation/history/acts/manual_event_forms.h"
#include "app/litigation/history/course/entry_parser.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/course/suit_transfer.h"
#include "app/litigation/history/views/entered_suit.h"
#include "base/refusal.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

/* Makes a reference for a suit that was filed outside this program, numbered by how many such
 * filings staff have entered for the loan. Revoked entries count too, so that a new suit never
 * reuses a reference and inherits the old suit's entries. */
static json_t *new_reference_for_externally_filed_suit(const struct loan_deadlines *loan)
{
    size_t n = 1;
    POOL_EACH(e, loan->manual_entries) n += e->kind == EVENT_FILED;
    return json_sprintf(ENTERED_SUIT_FRONT "%.6s-%zu", loan->facts.matter, n);
}

enum gz_err entered_filing_fill_defaults(const struct deadline_action_request *x,
                                         const struct manual_entry *old, json_t *typed)
{
    const char               *suit_name = json_member_str(typed, "suit");
    DEFER(json_unref) json_t *unfiled = unfiled_draft_suit_reference(x->context.db, x->deadlines);
    if (json_object_get(typed, "parties") == NULL)
        json_object_set_new(typed, "parties",
                            join_party_note_or_asset_names(x->deadlines->history, ENTERED_PARTY));
    if (old != NULL) json_member_set(typed, "suit", bytes_str(old->suit));
    else if (suit_name[0] == 0 && unfiled != NULL) json_object_set(typed, "suit", unfiled);
    else if (suit_name[0] == 0 || strcmp(suit_name, ENTERED_OTHER_SUIT) == 0)
        json_object_set_new(typed, "suit", new_reference_for_externally_filed_suit(x->deadlines));
    else if (!json_equal(unfiled, json_object_get(typed, "suit")) &&
             suit_last_event_of_kinds(x->deadlines->history, suit_name, ON(FILED)) == NULL)
        return refuse(x->why, GZ_MALFORMED, "“所属案件”不属于该笔贷款：请从列表中选择");
    return GZ_OK;
}

struct entered_suit entered_filing_new_suit(const struct deadline_action_request *x,
                                            const struct loan_event              *event)
{
    const struct loan_history *h = x->deadlines->history;
    const char                *reference = loan_event_text_as_c_string(event->suit);
    if (event->kind != EVENT_FILED || !suit_reference_is_entered(reference) ||
        suit_was_filed_at_counter(h, reference))
        return (struct entered_suit){0};
    return (struct entered_suit){x->deadlines->facts.matter_id,
                                 x->context.who->id,
                                 time_to_ms(x->context.now),
                                 reference,
                                 h->contract_no,
                                 h->borrower,
                                 suit_transfer_court(x->entry)};
}
